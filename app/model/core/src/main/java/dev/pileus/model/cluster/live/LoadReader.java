package dev.pileus.model.cluster.live;

import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Resources;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.MemoryReading;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds a member's load from its state, its resources and its pools, whichever of them its server
/// reports. Thread-safe.
final class LoadReader {
    /// How long a member's resources are cached: reading them costs the server much more than
    /// reading the load.
    private static final Duration HARDWARE_AGE = Duration.ofSeconds(30);

    /// The errors of `statfs` for a mount point that has gone, or whose disk or share has, and our
    /// engine's. A server warns of such a pool only when its daemon starts.
    private static final Pattern LOST_POOL =
            Pattern.compile(
                    "no such file or directory|input/output error|stale file handle|directory '.*' is missing");

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final Duration timeout;
    private final Map<String, ResourcesReading> hardware = new ConcurrentHashMap<>();

    LoadReader(ClusterSource source, ClusterImageHolder holder, Duration timeout) {
        this.source = source;
        this.holder = holder;
        this.timeout = timeout;
    }

    /// Forgets the resources of all other members.
    void retainOnly(Set<String> members) {
        hardware.keySet().retainAll(members);
    }

    /// Reads a member's load; blocks.
    ///
    /// @throws TroubleException if the member does not report it
    Reading read(String name) {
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

    record Reading(MemberLoad load, MemoryReading.Source memorySource) {
        private Reading with(MemberReport report) {
            return new Reading(load.with(report), memorySource);
        }
    }
}
