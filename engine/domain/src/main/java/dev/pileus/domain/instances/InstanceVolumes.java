package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Project;
import dev.pileus.domain.instances.VolumeFolders.PoolFolders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds the files of instances on this member.
public final class InstanceVolumes {
    private final PoolFolders pools;

    public InstanceVolumes(PoolFolders pools) {
        this.pools = pools;
    }

    /// Returns the paths of an instance's files in the pool of its root disk.
    public InstanceVolume of(StoredInstance instance) {
        return new InstanceVolume(
                pools.place(rootPool(instance.expandedDevices())), instance.handle());
    }

    /// Returns the paths that the instance would have in another pool.
    InstanceVolume of(StoredInstance instance, String pool) {
        return new InstanceVolume(pools.place(pool), instance.handle());
    }

    /// Returns the directories of the named pools, by name.
    Map<String, Path> pools(List<String> names) {
        return names.stream().collect(Collectors.toMap(Function.identity(), pools::place));
    }

    /// Returns the directory of a custom volume.
    ///
    /// @param owner the project that it belongs to
    Path custom(String pool, String owner, String volume) {
        return pools.place(pool)
                .resolve("custom")
                .resolve((owner.isEmpty() ? Project.DEFAULT : owner) + "_" + volume);
    }

    /// Returns the name of the root disk device.
    static Optional<String> rootDevice(Map<String, Map<String, String>> devices) {
        return devices.entrySet().stream()
                .filter(device -> isRoot(device.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    /// Returns the name of the root disk's storage pool.
    ///
    /// @throws ApiException 400 if there is no root disk with a pool
    public static String rootPool(Map<String, Map<String, String>> devices) {
        return rootDevice(devices)
                .map(name -> devices.getOrDefault(name, Map.of()).getOrDefault("pool", ""))
                .filter(pool -> !pool.isEmpty())
                .orElseThrow(() ->
                        new ApiException(
                                400,
                                "Failed creating instance record: Failed initializing instance: Failed getting root disk: No root device could be found"));
    }

    /// Returns the local configuration with the root disk in the given pool, overriding a profile's
    /// root disk if necessary.
    ///
    /// @param expanded the instance's devices, including those of its profiles
    static InstanceUpdate rootedOn(
            String pool, InstanceUpdate own, Map<String, Map<String, String>> expanded) {
        if (rootPool(expanded).equals(pool)) {
            return own;
        }
        var devices = new TreeMap<>(own.devices());
        rootDevice(expanded)
                .ifPresent(name -> {
                    var keys = new TreeMap<>(expanded.getOrDefault(name, Map.of()));
                    keys.put("pool", pool);
                    devices.put(name, keys);
                });
        return own.withDevices(devices);
    }

    static boolean isRoot(Map<String, String> device) {
        return "disk".equals(device.get("type"))
                && "/".equals(device.get("path"))
                && device.getOrDefault("source", "").isEmpty();
    }
}
