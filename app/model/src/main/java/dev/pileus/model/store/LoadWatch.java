package dev.pileus.model.store;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Resources;
import dev.pileus.model.store.MemberImage.MemberLoad;
import dev.pileus.model.store.Trouble.TroubleException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/// Asks every member how loaded it is, each on a virtual thread of its own, so that a silent one
/// delays nobody. A member that has not answered yet is not asked again.
final class LoadWatch {
    /// Keeps big clusters from being asked more than twenty times a second.
    private static final Duration PER_MEMBER = Duration.ofMillis(50);

    /// Reading the hardware costs the server much more than reading the load.
    private static final Duration HARDWARE_AGE = Duration.ofSeconds(30);

    /// More would keep this computer from drawing the first map.
    private static final int AT_ONCE = 8;

    private static final Resources UNKNOWN_HARDWARE =
            new Resources(
                    new Resources.Cpu("", 0),
                    new Resources.Memory(0, 0),
                    new Resources.Load(0, 0, 0, 0));

    private final ClusterSource source;
    private final Board board;
    private final MemberObservations book;
    private final Duration timeout;
    private final Runnable news;
    private final Semaphore turns = new Semaphore(AT_ONCE);
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, Hardware> hardware = new ConcurrentHashMap<>();
    private Instant nextRound = Instant.MIN;

    /// @param news called after each answer
    LoadWatch(
            ClusterSource source,
            Board board,
            MemberObservations book,
            Duration timeout,
            Runnable news) {
        this.source = source;
        this.board = board;
        this.book = book;
        this.timeout = timeout;
        this.news = news;
    }

    /// Begins to ask all members; returns at once. Called by one thread only.
    void ask() {
        var now = board.time().instant();
        if (now.isBefore(nextRound)) {
            return;
        }
        var members = book.members();
        nextRound = now.plus(PER_MEMBER.multipliedBy(members.size()));
        hardware.keySet().retainAll(members.stream().map(ClusterMember::serverName).toList());
        members.stream()
                .filter(member -> member.condition() != MemberStatus.OFFLINE)
                .map(ClusterMember::serverName)
                .filter(asked::add)
                .forEach(name -> Thread.ofVirtual().name("load-" + name).start(() -> read(name)));
    }

    private void read(String name) {
        try {
            turns.acquire();
            try {
                book.loaded(name, load(name), board.time().instant());
            } finally {
                turns.release();
            }
        } catch (TroubleException silent) {
            book.silent(name);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            asked.remove(name);
            news.run();
        }
    }

    private MemberLoad load(String name) {
        var state = state(name);
        if (state.isEmpty()) {
            return ofHardware(resources(name, true), pools(name));
        }
        return combine(state.get(), resourcesIfAllowed(name));
    }

    /// For servers that do not report the state of a member, such as LXD 5.0.
    private Map<String, Usage> pools(String member) {
        var usages = new HashMap<String, Usage>();
        for (var pool : board.image().definitions().pools()) {
            if (pool.status().equals("Created")) {
                source.poolUsage(member, pool.name(), timeout)
                        .ifPresent(usage -> usages.put(pool.name(), usage));
            }
        }
        return usages;
    }

    /// A restricted client may see less.
    private Resources resourcesIfAllowed(String name) {
        try {
            return resources(name, false);
        } catch (TroubleException refused) {
            return UNKNOWN_HARDWARE;
        }
    }

    private Optional<MemberState> state(String name) {
        if (!board.image().tellsLoad()) {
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

    private Resources resources(String name, boolean anew) {
        var now = board.time().instant();
        var known = hardware.get(name);
        if (!anew && known != null && now.isBefore(known.readAt.plus(HARDWARE_AGE))) {
            return known.resources;
        }
        var resources = source.resources(name, timeout);
        hardware.put(name, new Hardware(resources, now));
        return resources;
    }

    /// The state counts the page cache as used memory, the resources do not.
    private static MemberLoad combine(MemberState state, Resources resources) {
        var system = state.sysinfo();
        var averages = system.loadAverages();
        var memory = resources.memory();
        var known = memory.total() > 0;
        return new MemberLoad(
                averages.isEmpty()
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(averages.getFirst()),
                resources.cpu().total(),
                known ? memory.used() : system.totalRam() - system.freeRam(),
                known ? memory.total() : system.totalRam(),
                Optional.of(Duration.ofSeconds(system.uptime())),
                state.storagePools().entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, pool -> pool.getValue().space())));
    }

    /// A server that counts no processes does not tell the load either.
    private static MemberLoad ofHardware(Resources resources, Map<String, Usage> pools) {
        var load = resources.load();
        return new MemberLoad(
                load.processes() == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(load.average1Min()),
                resources.cpu().total(),
                resources.memory().used(),
                resources.memory().total(),
                Optional.empty(),
                pools);
    }

    private record Hardware(Resources resources, Instant readAt) {}
}
