package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.options.SnapshotPattern;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Generates names for unnamed snapshots, and reserves each until the snapshot is stored.
/// Thread-safe.
final class SnapshotNames {
    /// The reserved names, by the instance's row ID.
    private final Map<Long, Set<String>> chosen = new HashMap<>();

    /// Reserves and returns an unused name that follows `snapshots.pattern`.
    ///
    /// @param present reads the stored snapshots; called under the lock, so that no reservation is
    ///   released meanwhile
    synchronized String choose(
            StoredInstance instance, ZonedDateTime now, Supplier<List<InstanceSnapshot>> present) {
        var taken = new HashSet<>(chosen.getOrDefault(instance.id(), Set.of()));
        present.get().forEach(snapshot -> taken.add(snapshot.name()));
        var name = SnapshotPattern.name(instance.setting("snapshots.pattern"), now, taken);
        chosen.computeIfAbsent(instance.id(), _ -> new HashSet<>()).add(name);
        return name;
    }

    /// Releases a reserved name after the snapshot was stored or has failed.
    synchronized void free(StoredInstance instance, String name) {
        chosen.computeIfPresent(
                instance.id(), (_, names) -> names.remove(name) && names.isEmpty() ? null : names);
    }
}
