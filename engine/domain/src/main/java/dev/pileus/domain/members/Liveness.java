package dev.pileus.domain.members;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;

/// Tracks when each member last responded, as reported by the leader's latest heartbeat.
///
/// Heartbeats are not written to the database, since a thousand members would cause a hundred
/// redundant writes a second. Instead the leader distributes which members are unresponsive and for
/// how long; all others responded in that round. A member that receives no heartbeats eventually
/// considers every other member offline. Safe for use by many threads.
public final class Liveness {
    private final InstantSource time;
    private final LongPredicate isOwn;
    private volatile News news;

    /// When each member last responded directly to this one, by id.
    private final Map<Long, Instant> contacts = new ConcurrentHashMap<>();

    /// Creates a tracker in which all members initially count as online, and this one always.
    ///
    /// @param isOwn tests whether an id is that of this member
    public Liveness(InstantSource time, LongPredicate isOwn) {
        this.time = time;
        this.isOwn = isOwn;
        this.news = new News(time.instant(), Map.of());
    }

    /// Replaces the state with the leader's report.
    ///
    /// @param silent the time since each unresponsive member last responded, by id
    public void told(Map<Long, Duration> silent) {
        news = new News(time.instant(), Map.copyOf(silent));
    }

    /// Records a direct response, so that a returning member counts as online before the leader's
    /// next heartbeat.
    public void heard(long member) {
        contacts.put(member, time.instant());
    }

    /// Returns the later of the member's last responses to the leader and to this member.
    public Instant lastHeard(long member) {
        var known = news;
        var told = known.at().minus(known.silent().getOrDefault(member, Duration.ZERO));
        var contact = contacts.getOrDefault(member, told);
        return contact.isAfter(told) ? contact : told;
    }

    /// Returns the time since the member last responded.
    public Duration silence(long member) {
        return Duration.between(lastHeard(member), time.instant());
    }

    public boolean isOnline(long member, Duration threshold) {
        return silence(member).compareTo(threshold) <= 0 || isOwn.test(member);
    }

    /// Returns the ids of the members that the leader reported as unresponsive.
    Set<Long> silent() {
        return news.silent().keySet();
    }

    private record News(Instant at, Map<Long, Duration> silent) {}
}
