package dev.pileus.model.cluster.state;

import dev.pileus.api.MemberState.SystemInfo;
import dev.pileus.api.Resources;
import java.util.Map;
import java.util.Optional;

/// Derives a member's memory in bytes from its resources and its state (contract 18).
///
/// Neither is enough alone. Most servers' resources count shared memory as free, although it holds
/// the memory of virtual machines, and the state counts the page cache as used.
///
/// @param total 0 if the memory is unknown
public record MemoryReading(long used, long total, Source source) {
    /// Where the memory in use comes from.
    public enum Source {
        /// The resources, which include shared memory.
        RESOURCES,
        /// The resources, plus the shared memory of the state.
        SHARED_ADDED,
        /// The resources, to which the limits of the running virtual machines must be added.
        LIMITS_ADDED,
        /// The state alone, which includes the page cache.
        STATE
    }

    /// The observation of each member's source, by the member's name.
    public record Sources(Map<String, Source> members) {
        public Sources {
            members = Map.copyOf(members);
        }
    }

    /// Combines a member's answers.
    ///
    /// @param resources zeros if they are unread or outdated
    /// @param countsShared whether the server is known to count shared memory as used
    public static MemoryReading of(
            Resources.Memory resources, Optional<SystemInfo> state, boolean countsShared) {
        long used = resources.used();
        long total = resources.total();
        if (total == 0) {
            return state.map(MemoryReading::ofState).orElse(new MemoryReading(0, 0, Source.STATE));
        }
        // The state of a server in a container describes the larger host.
        var comparable =
                state.filter(system -> system.totalRam() > 0 && system.totalRam() <= total);
        long shared = comparable.map(SystemInfo::sharedRam).orElse(0L);
        if (countsShared && used >= shared) {
            return new MemoryReading(used, total, Source.RESOURCES);
        }
        if (comparable.isEmpty()) {
            return new MemoryReading(used, total, Source.LIMITS_ADDED);
        }
        // Limits the error if a server has counted the shared memory already.
        long most = Math.max(used, total - unused(comparable.get()));
        return new MemoryReading(Math.min(used + shared, most), total, Source.SHARED_ADDED);
    }

    private static MemoryReading ofState(SystemInfo system) {
        return new MemoryReading(
                system.totalRam() - unused(system), system.totalRam(), Source.STATE);
    }

    private static long unused(SystemInfo system) {
        return system.freeRam() + system.bufferedRam();
    }
}
