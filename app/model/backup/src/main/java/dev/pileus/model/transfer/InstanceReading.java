package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.instances.copies.MoveLosses;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// An instance with what the cached cluster state lacks.
///
/// @param backups the names of the backups that the server stores
record InstanceReading(Instance instance, List<InstanceSnapshot> snapshots, List<String> backups) {
    /// The volatile keys that a rebuild or the restore of a snapshot changes.
    private static final Set<String> DISK_KEYS =
            Set.of("volatile.base_image", "volatile.uuid.generation");

    InstanceReading {
        snapshots = List.copyOf(snapshots);
        backups = List.copyOf(backups);
    }

    static InstanceReading read(ServerApi server, InstanceKey key) {
        var snapshots = server.instances().snapshots(key.project(), key.name());
        var backups = MoveLosses.read(server, key).backups();
        return new InstanceReading(
                server.instances().get(key.project(), key.name()).value(), snapshots, backups);
    }

    static Optional<InstanceReading> find(ServerApi server, InstanceKey key) {
        return Reads.ifFound(() -> read(server, key));
    }

    static Optional<Map.Entry<String, Map<String, String>>> rootDisk(
            Map<String, Map<String, String>> devices) {
        return devices.entrySet().stream()
                .filter(one -> DeviceFilters.isRoot(one.getValue()))
                .findFirst();
    }

    String pool() {
        return rootDisk(instance.expandedDevices())
                .map(root -> root.getValue().get("pool"))
                .orElse("");
    }

    boolean isStopped() {
        return instance.statusCode() == StatusCode.STOPPED;
    }

    /// Returns the sorted names of the snapshots that another instance lacks, or has of another
    /// time.
    List<String> snapshotsMissingIn(InstanceReading other) {
        var others = other.snapshotTimes();
        return snapshotTimes().entrySet().stream()
                .filter(one -> !one.getValue().equals(others.get(one.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /// Returns whether this is the same instance, with the same configuration and backups.
    boolean isConfiguredAs(InstanceReading earlier) {
        return settings(Set.of()).equals(earlier.settings(Set.of()))
                && earlier.backups.containsAll(backups);
    }

    /// Returns whether its configuration differs from an earlier one only by an [AutostartHold].
    boolean isHeldFormOf(InstanceReading earlier) {
        return settings(AutostartHold.KEYS).equals(earlier.settings(AutostartHold.KEYS));
    }

    /// Returns whether the instance has stayed stopped and unchanged, as far as the API tells: it
    /// does not record files that were written into a stopped instance.
    boolean isUntouchedSince(InstanceReading earlier) {
        return isStopped()
                && isConfiguredAs(earlier)
                && instance.lastUsedAt().equals(earlier.instance.lastUsedAt())
                && snapshotTimes().equals(earlier.snapshotTimes());
    }

    /// Returns the creation times by name, in whole seconds as a migration carries them.
    private Map<String, Instant> snapshotTimes() {
        return snapshots.stream()
                .collect(
                        Collectors.toMap(
                                InstanceSnapshot::name,
                                one -> one.createdAt().truncatedTo(ChronoUnit.SECONDS)));
    }

    private List<Object> settings(Set<String> ignored) {
        var config = new HashMap<>(instance.expandedConfig());
        config.keySet().removeAll(ignored);
        config.remove(PauseMark.KEY);
        config.keySet().removeIf(key -> key.startsWith("volatile.") && !DISK_KEYS.contains(key));
        return List.of(
                instance.createdAt(),
                instance.ephemeral(),
                instance.description(),
                instance.profiles(),
                instance.expandedDevices(),
                config);
    }
}
