package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.UnreadPart;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/// Polls the load of every member, which also shows whether it answers. Each is read on its own
/// virtual thread, so that an unresponsive member does not delay the others. Skips members whose
/// previous request is still pending.
public final class LoadWatch {
    /// Limits the polling of large clusters to twenty members per second.
    private static final Duration PER_MEMBER = Duration.ofMillis(50);

    /// The maximum number of concurrent reads; more would delay the first drawing of the cluster
    /// map.
    private static final int AT_ONCE = 8;

    /// The limit on critical members, such as voters and failing ones, that are polled at every
    /// interval, in addition to the slower round over all members.
    private static final int MOST_CRITICAL = 40;

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final MemberObservations book;
    private final Duration timeout;
    private final Runnable news;
    private final RestartWatch restarts;
    private final LoadReader loads;
    private final Semaphore turns = new Semaphore(AT_ONCE);
    private final Semaphore criticalTurns = new Semaphore(AT_ONCE);
    private final Map<String, Instant> started = new HashMap<>();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, Trouble> undelivered = new ConcurrentHashMap<>();
    private final Instant created;
    private Instant nextRound = Instant.MIN;

    /// Creates a watch that records the members' load and reachability in `book`.
    ///
    /// @param news called after each member's read, whether or not it succeeded
    LoadWatch(
            ClusterSource source,
            ClusterImageHolder holder,
            MemberObservations book,
            Duration timeout,
            Runnable news) {
        this.source = source;
        this.holder = holder;
        this.book = book;
        this.timeout = timeout;
        this.news = news;
        loads = new LoadReader(source, holder, timeout);
        created = holder.time().instant();
        restarts = new RestartWatch(seen -> holder.change(draft -> draft.observe(seen)));
    }

    /// Starts a read for every member that is due and not offline; returns at once. Called by one
    /// thread only.
    void ask() {
        restarts.listed(book.members());
        var now = holder.time().instant();
        var members =
                book.members().stream()
                        .filter(member -> member.condition() != MemberStatus.OFFLINE)
                        .toList();
        members.stream()
                .filter(this::isCritical)
                .sorted(
                        Comparator.comparing((ClusterMember member) -> !member.isVoter())
                                .thenComparing(member ->
                                        started.getOrDefault(member.serverName(), Instant.MIN)))
                .limit(MOST_CRITICAL)
                .forEach(member -> start(member.serverName(), criticalTurns, now));
        if (!now.isBefore(nextRound) && !yieldsToInstances(members.size(), now)) {
            nextRound = now.plus(PER_MEMBER.multipliedBy(members.size()));
            var names = members.stream().map(ClusterMember::serverName).collect(Collectors.toSet());
            loads.retainOnly(names);
            started.keySet().retainAll(names);
            undelivered.keySet().retainAll(names);
            members.forEach(member -> start(member.serverName(), turns, now));
        }
    }

    /// Returns whether a large cluster's first round waits for the first list of instances, which
    /// its requests would slow down. It waits no longer than between any two rounds.
    private boolean yieldsToInstances(int members, Instant now) {
        return members > MOST_CRITICAL
                && holder.image().pending().contains(UnreadPart.Part.INSTANCES)
                && now.isBefore(created.plus(PER_MEMBER.multipliedBy(members)));
    }

    /// Returns whether a member is polled at every interval, however large the cluster is: a voter,
    /// a stand-by, or a member that is failing or not Online.
    private boolean isCritical(ClusterMember member) {
        return member.isVoter()
                || member.isStandby()
                || member.condition() != MemberStatus.ONLINE
                || book.isFailing(member.serverName());
    }

    private void start(String name, Semaphore queue, Instant now) {
        if (asked.add(name)) {
            started.put(name, now);
            Thread.ofVirtual().name("load-" + name).start(() -> read(name, queue));
        }
    }

    private void read(String name, Semaphore queue) {
        try {
            queue.acquire();
            try {
                read(name, queue.equals(criticalTurns));
            } finally {
                queue.release();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            asked.remove(name);
            news.run();
        }
    }

    /// Reads one member's load and records whether it answers; blocks.
    ///
    /// @param critical whether to ping first, so that an unreachable member costs one timeout
    ///   instead of several
    void read(String name, boolean critical) {
        boolean due =
                source instanceof ClientSource && book.needsSettings(name, holder.time().instant());
        if ((critical || due || book.isFailing(name)) && !ping(name)) {
            return;
        }
        try {
            var reading = loads.read(name);
            reading.load().uptime().ifPresent(uptime -> restarts.uptime(name, uptime));
            book.loaded(name, reading.load(), reading.memorySource(), holder.time().instant());
        } catch (TroubleException unread) {
            book.unread(name);
            ping(name);
        }
    }

    /// Returns why the last ping of a member never got into the cluster, and so proves nothing.
    Optional<Trouble> undelivered(String name) {
        return Optional.ofNullable(undelivered.get(name));
    }

    /// Pings a member, to distinguish one that is unreachable from one that refuses or is slow to
    /// report its load.
    ///
    /// @return false if the request has failed because of the member
    boolean ping(String name) {
        var began = holder.time().instant();
        undelivered.remove(name);
        try {
            restarts.process(name, processId(name));
            book.answered(name, holder.time().instant());
            return true;
        } catch (TroubleException failure) {
            if (failure.trouble() instanceof Trouble.Unreachable
                    || failure.trouble() instanceof Trouble.SshFailed
                    || failure.trouble() instanceof Trouble.LoginFailed) {
                undelivered.put(name, failure.trouble());
            }
            if (!blamesMember(failure.trouble())) {
                return true;
            }
            if (failure.trouble() instanceof Trouble.Refused(_, var text)
                    && UpgradeWait.isRefusal(text)) {
                book.refusedWhileWaiting(name, began);
            } else if (failure.trouble() instanceof Trouble.Refused) {
                book.failedBehindServer(name, began);
            } else if (clusterAnswers()) {
                book.failed(name, began);
            } else {
                book.outdate();
            }
            return false;
        }
    }

    /// Returns whether a request for no particular member is answered. All requests hang for some
    /// seconds after the leader or the forwarding member has failed, which says nothing of others.
    private boolean clusterAnswers() {
        try {
            source.ping("", timeout);
            return true;
        } catch (TroubleException _) {
            return false;
        }
    }

    /// Returns the process ID of a member's daemon, and keeps the settings from the same answer.
    private long processId(String name) {
        if (!(source instanceof ClientSource client)) {
            return source.processId(name, timeout);
        }
        var server = client.describe(name, timeout);
        book.configured(name, server.map(Server::config).orElse(Map.of()), holder.time().instant());
        return server.map(one -> one.environment().serverPid()).orElse(0L);
    }

    /// Returns whether a failed ping may count against the target member; false for a failure
    /// between the console and the member that forwards its requests. A timeout may lie anywhere.
    private static boolean blamesMember(Trouble trouble) {
        return switch (trouble) {
            case Trouble.Refused(var status, _) -> status != HttpURLConnection.HTTP_NOT_FOUND;
            case Trouble.NoAnswer _, Trouble.NoLeader _ -> true;
            case Trouble.Unreachable(var cause, _) -> cause == Trouble.Unreachable.Cause.TIMED_OUT;
            case Trouble.NotAServer _,
                    Trouble.TooLarge _,
                    Trouble.SshFailed _,
                    Trouble.UnknownCertificate _,
                    Trouble.NotTrusted _,
                    Trouble.LoginFailed _ ->
                    false;
        };
    }
}
