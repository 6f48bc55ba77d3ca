package dev.pileus.domain.volumes;

import dev.pileus.api.StorageVolume;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.storage.SharedPools;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Lists the volumes of a pool: the custom volumes, and a root volume for each instance.
final class VolumeLists {
    private VolumeLists() {}

    /// Returns the root volumes and then the custom volumes of a pool that pass the filters.
    ///
    /// @param target a member's name; empty for all members
    static List<StorageVolume> of(
            Reader reader,
            String pool,
            String target,
            Predicate<StoredVolume> volumes,
            Predicate<StoredInstance> instances) {
        var shared = SharedPools.isShared(reader, pool);
        var ofInstances =
                Instances.all(reader).stream()
                        .filter(instances)
                        .filter(instance -> isOn(instance, pool))
                        .map(instance -> volume(instance, shared ? "" : instance.location()));
        var custom =
                VolumesRepository.all(reader).stream()
                        .filter(volume -> volume.pool().equals(pool))
                        .filter(volumes)
                        .map(volume -> volume.shown(VolumeUses.urls(reader, volume)));
        return Stream.concat(ofInstances, custom)
                .filter(volume -> target.isEmpty() || shared || volume.location().equals(target))
                .toList();
    }

    private static boolean isOn(StoredInstance instance, String pool) {
        return instance.expandedDevices().values().stream()
                .anyMatch(device -> isRoot(device) && pool.equals(device.get("pool")));
    }

    private static boolean isRoot(Map<String, String> device) {
        return "disk".equals(device.get("type")) && "/".equals(device.get("path"));
    }

    private static StorageVolume volume(StoredInstance instance, String location) {
        return new StorageVolume(
                Map.of(),
                "",
                instance.name(),
                instance.type(),
                List.of(instance.url()),
                location,
                StorageVolume.FILESYSTEM,
                instance.project(),
                instance.createdAt());
    }
}
