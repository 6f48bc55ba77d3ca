package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Resources;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.MemoryReading;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Polls the load of every member, which also shows whether it answers. Each is read on its own
/// virtual thread, so that an unresponsive member does not delay the others. Skips members whose
/// previous request is still pending.
public final class LoadWatch {
    /// Limits the polling of large clusters to twenty members per second.
    private static final Duration PER_MEMBER = Duration.ofMillis(50);

    /// How long a member's resources are cached: reading them costs the server much more than
    /// reading the load.
    private static final Duration HARDWARE_AGE = Duration.ofSeconds(30);

    /// The errors of `statfs` for a mount point that has gone, or whose disk or share has, and our
    /// engine's. A server warns of such a pool only when its daemon starts.
    private static final Pattern LOST_POOL =
            Pattern.compile(
                    "no such file or directory|input/output error|stale file handle|directory '.*' is missing");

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
    private final Semaphore turns = new Semaphore(AT_ONCE);
    private final Semaphore criticalTurns = new Semaphore(AT_ONCE);
    private final Map<String, Instant> started = new HashMap<>();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, ResourcesReading> hardware = new ConcurrentHashMap<>();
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
            hardware.keySet().retainAll(names);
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
            var reading = load(name);
            reading.load.uptime().ifPresent(uptime -> restarts.uptime(name, uptime));
            book.loaded(name, reading.load, reading.memorySource, holder.time().instant());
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

    private Reading load(String name) {
        var lost = new HashMap<String, String>();
        Optional<MemberState> state;
        try {
            state = state(name);
        } catch (TroubleException slow) {
            var image = holder.image();
            if (image.definitions().pools().stream()
                    .noneMatch(image.capabilities().storage()::isShared)) {
                throw slow;
            }
            // The state includes the usage of each pool, and so waits for a slow or hung Ceph.
            var local = pools(name, pool -> !image.capabilities().storage().isShared(pool), lost);
            return ofHardware(resources(name, Optional.empty()), local)
                    .with(new MemberReport(Optional.empty(), Optional.empty(), lost));
        }
        var reading =
                state.isEmpty()
                        ? ofHardware(
                                resources(name, Optional.empty()), pools(name, _ -> true, lost))
                        : combine(state.get(), resourcesIfAllowed(name, state.get()));
        var document = Optional.ofNullable(hardware.get(name)).map(ResourcesReading::document);
        return reading.with(new MemberReport(state, document, lost));
    }

    /// Reads the usage of each pool, for servers that do not report the member state, such as LXD
    /// 5.0. One lost pool fails that state on the others.
    ///
    /// @param lost receives the errors that show a pool to be gone
    private Map<String, Usage> pools(
            String member, Predicate<StoragePool> wanted, Map<String, String> lost) {
        var usages = new HashMap<String, Usage>();
        for (var pool : holder.image().definitions().pools()) {
            if (pool.status().equals("Created") && wanted.test(pool)) {
                try {
                    usages.put(pool.name(), source.poolUsage(member, pool.name(), timeout));
                } catch (TroubleException unread) {
                    if (unread.trouble() instanceof Trouble.Refused(_, var words)
                            && LOST_POOL.matcher(words).find()) {
                        lost.put(pool.name(), words);
                    }
                } catch (IllegalArgumentException nameless) {
                    // A pool whose name forms no path has no usage.
                }
            }
        }
        return usages;
    }

    /// Returns the member's resources, or zeros if they cannot be read, e.g. by a restricted
    /// client.
    private Resources resourcesIfAllowed(String name, MemberState state) {
        try {
            return resources(name, Optional.of(state.sysinfo()));
        } catch (TroubleException refused) {
            return ResourcesReading.UNKNOWN;
        }
    }

    private Optional<MemberState> state(String name) {
        if (!holder.image().tellsLoad()) {
            return Optional.empty();
        }
        try {
            return Optional.of(source.state(name, timeout));
        } catch (TroubleException refused) {
            if (refused.trouble() instanceof Trouble.Refused) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /// Returns a member's resources. Without a state they are its only figures, and are not cached.
    private Resources resources(String name, Optional<MemberState.SystemInfo> state) {
        var now = holder.time().instant();
        var known = hardware.get(name);
        boolean suspect = capabilities().mayRepeatResources();
        if (state.isPresent() && known != null && now.isBefore(known.readAt().plus(HARDWARE_AGE))) {
            return known.current(suspect);
        }
        var reading =
                ResourcesReading.of(
                        source.resourcesAsJson(name, timeout),
                        now,
                        Optional.ofNullable(known),
                        state);
        hardware.put(name, reading);
        return reading.current(suspect);
    }

    private Capabilities capabilities() {
        return holder.image().capabilities();
    }

    /// Builds a member's load from its state and its resources.
    private Reading combine(MemberState state, Resources resources) {
        var system = state.sysinfo();
        var averages = system.loadAverages();
        var memory =
                MemoryReading.of(
                        resources.memory(),
                        Optional.of(system),
                        capabilities().countsSharedMemory());
        var figures =
                new MemberLoad(
                        averages.isEmpty()
                                ? OptionalDouble.empty()
                                : OptionalDouble.of(averages.getFirst()),
                        resources.cpu().total(),
                        memory.used(),
                        memory.total(),
                        Optional.of(Duration.ofSeconds(system.uptime())),
                        state.storagePools().entrySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                pool -> pool.getValue().space())));
        return new Reading(figures, memory.source());
    }

    /// Derives the load from the resources alone. A process count of 0 means that the server
    /// reports no load average.
    private Reading ofHardware(Resources resources, Map<String, Usage> pools) {
        var load = resources.load();
        var memory =
                MemoryReading.of(
                        resources.memory(), Optional.empty(), capabilities().countsSharedMemory());
        var figures =
                new MemberLoad(
                        load.processes() == 0
                                ? OptionalDouble.empty()
                                : OptionalDouble.of(load.average1Min()),
                        resources.cpu().total(),
                        memory.used(),
                        memory.total(),
                        Optional.empty(),
                        pools);
        return new Reading(figures, memory.source());
    }

    private record Reading(MemberLoad load, MemoryReading.Source memorySource) {
        Reading with(MemberReport report) {
            return new Reading(load.with(report), memorySource);
        }
    }
}
