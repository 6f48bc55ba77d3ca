package dev.pileus.domain.members;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.members.roles.DatabaseRole;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the leader's heartbeat rounds: probes every member and distributes the list of those that
/// do not respond.
///
/// `nodes.heartbeat` is written only on a transition: the time of the last response when a member
/// exceeds the offline threshold, and the time of its return. This saves about one log entry a
/// second per hundred members. More recent state is sent with the heartbeats ([Liveness]) and
/// survives a change of leader, because every member has it. Not thread-safe.
public final class Heartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(10);

    private final Database database;
    private final Supplier<DatabaseRoles> databaseRoles;
    private final Liveness liveness;
    private final ClusterSettings settings;
    private final HeartbeatSender sender;
    private final OfflineWarnings warnings;
    private final InstantSource time;
    private final Map<Long, Instant> heard = new HashMap<>();
    private List<Long> missing = List.of();
    private Optional<Set<Long>> offline = Optional.empty();

    public Heartbeats(
            Database database,
            Supplier<DatabaseRoles> databaseRoles,
            Liveness liveness,
            ClusterSettings settings,
            HeartbeatSender sender,
            OfflineWarnings warnings,
            InstantSource time) {
        this.database = database;
        this.databaseRoles = databaseRoles;
        this.liveness = liveness;
        this.settings = settings;
        this.sender = sender;
        this.warnings = warnings;
        this.time = time;
    }

    /// Returns the time between rounds: a third of the offline threshold, so that one lost
    /// heartbeat does not mark a member offline, and at most 10 seconds.
    public Duration interval() {
        var third = settings.offlineThreshold().dividedBy(3);
        return third.compareTo(LONGEST_INTERVAL) < 0 ? third : LONGEST_INTERVAL;
    }

    /// Clears the leader's state while another member leads. The next round starts from the state
    /// last received from that leader.
    public void standDown() {
        heard.clear();
        missing = List.of();
        offline = Optional.empty();
    }

    /// Sends a heartbeat to all other members and records those that went offline or came back.
    ///
    /// @param own the leader's id
    public void round(long own) {
        var members = database.read(MembersRepository::accepted);
        var others = members.stream().filter(member -> member.id() != own).toList();
        remember(others);
        var answered = sender.send(others, beat(own, members));
        var now = time.instant();
        answered.forEach(member -> heard.computeIfPresent(member, (id, before) -> now));
        missing = others.stream().map(Member::id).filter(id -> !answered.contains(id)).toList();
        liveness.told(silences(now));
        recordTransitions(others, now);
    }

    /// Updates the leader's table of last response times to the current members. A member that is
    /// new to this leader starts with the later of the time reported by the previous leader and its
    /// stored heartbeat, which is initially its join time.
    private void remember(List<Member> others) {
        var ids = others.stream().map(Member::id).toList();
        heard.keySet().retainAll(ids);
        if (heard.isEmpty()) {
            missing = liveness.silent().stream().toList();
        }
        missing = missing.stream().filter(ids::contains).toList();
        for (var member : others) {
            var told = liveness.lastHeard(member.id());
            var joined = member.heartbeat();
            heard.putIfAbsent(member.id(), told.isBefore(joined) ? joined : told);
        }
    }

    private Heartbeat beat(long own, List<Member> members) {
        var roles = databaseRoles.get();
        var holders =
                members.stream()
                        .filter(member -> roles.of(member.id()) != DatabaseRole.SPARE)
                        .map(member ->
                                new Heartbeat.Holder(
                                        member.id(),
                                        member.name(),
                                        member.address(),
                                        roles.of(member.id())))
                        .toList();
        return new Heartbeat(own, holders, silences(time.instant()));
    }

    private Map<Long, Duration> silences(Instant now) {
        return missing.stream().collect(Collectors.toMap(id -> id, id -> silence(id, now)));
    }

    private Duration silence(long member, Instant now) {
        return Duration.between(heard.getOrDefault(member, now), now);
    }

    /// Stores transitions between online and offline, and updates the warnings.
    private void recordTransitions(List<Member> others, Instant now) {
        var threshold = settings.offlineThreshold();
        var gone =
                others.stream()
                        .filter(member -> silence(member.id(), now).compareTo(threshold) > 0)
                        .toList();
        var ids = gone.stream().map(Member::id).collect(Collectors.toSet());
        if (offline.filter(ids::equals).isPresent()) {
            return;
        }
        var before = offline.orElse(ids);
        var batch = Batch.builder();
        others.stream()
                .filter(member -> before.contains(member.id()) != ids.contains(member.id()))
                .forEach(member -> batch.add(turn(member, ids.contains(member.id()), now)));
        if (!batch.build().isEmpty()) {
            database.write(batch.build());
        }
        warnings.offline(
                gone.stream().collect(Collectors.toMap(member -> member, this::lastHeard)));
        offline = Optional.of(ids);
    }

    private Batch turn(Member member, boolean gone, Instant now) {
        LOG.info("Member {} is {}", member.name(), gone ? "offline" : "online again");
        return MembersRepository.heard(member.id(), heard.getOrDefault(member.id(), now));
    }

    private Instant lastHeard(Member member) {
        return heard.getOrDefault(member.id(), member.heartbeat());
    }

    /// Maintains the `Offline cluster member` warnings.
    @FunctionalInterface
    public interface OfflineWarnings {
        /// Raises a warning for each given member and resolves those of all others.
        ///
        /// @param members the offline members, each with the time of its last response
        void offline(Map<Member, Instant> members);
    }

    /// Sends heartbeats to other members.
    @FunctionalInterface
    public interface HeartbeatSender {
        /// Sends the heartbeat to all given members in parallel.
        ///
        /// @return the ids of those that responded in time
        Set<Long> send(List<Member> members, Heartbeat beat);
    }

    /// The message that the leader sends to every member in each round. Its size depends on the
    /// number of database members and unresponsive members, not on the size of the cluster.
    ///
    /// @param leader the leader's id
    /// @param database the members with a database replica, which members without one query
    /// @param silent the time since each unresponsive member last responded, by id; all others
    ///   responded
    public record Heartbeat(long leader, List<Holder> database, Map<Long, Duration> silent) {
        public Heartbeat {
            database = List.copyOf(database);
            silent = Map.copyOf(silent);
        }

        /// Returns the unresponsive members without the recipient, which is evidently reachable
        /// even if the leader has no response from it yet.
        public Map<Long, Duration> silentTo(long hearer) {
            var others = new HashMap<>(silent);
            others.remove(hearer);
            return others;
        }

        /// A member with a database replica: a voter or stand-by.
        public record Holder(long id, String name, String address, DatabaseRole role)
                implements RemoteMember {}
    }
}
