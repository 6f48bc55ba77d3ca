package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Project;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.storage.Inventory;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeCopier;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the volumes of instances on this member.
public final class InstanceVolumes {
    private final LocalPools pools;
    private final VolumeCopier copier;

    public InstanceVolumes(LocalPools pools, VolumeCopier copier) {
        this.pools = pools;
        this.copier = copier;
    }

    public VolumeCopier copier() {
        return copier;
    }

    /// Returns an instance's volume in the pool of its root disk.
    public PoolVolume of(StoredInstance instance) {
        return of(rootPool(instance.expandedDevices()), instance.handle());
    }

    /// Returns the volume that an instance with this handle has, or would have, in a pool.
    public PoolVolume of(String pool, String handle) {
        return pools.volume(pool, VolumeName.container(handle));
    }

    /// Returns an instance's volume after completing an interrupted restore or rebuild, so that its
    /// files are whole. The caller holds the instance's lock.
    public PoolVolume whole(StoredInstance instance) {
        var volume = of(instance);
        Interrupts.run(
                "The restore",
                () ->
                        volume.replaceWith(
                                volume.temporary(VolumeName.Purpose.RESTORED, instance.id())));
        return volume;
    }

    /// Gives a root disk its own quota back, if that was raised for a start. The caller holds the
    /// instance's lock.
    public void restoreQuota(StoredInstance instance) {
        var volume = of(instance);
        var marker = volume.temporary(VolumeName.Purpose.QUOTA, instance.id());
        if (volume.hasSoftQuotas() && marker.exists()) {
            var quota = marker.usage(VolumeDriver.CURRENT).total();
            // Ignores a marker without a quota: the daemon died while it created that.
            if (quota > 0) {
                volume.resize(quota);
            }
            marker.delete();
        }
    }

    /// Mounts an instance's volume unless it is mounted. The caller holds the instance's lock.
    public InstanceVolume mount(StoredInstance instance) {
        return new InstanceVolume(whole(instance).mount());
    }

    /// Returns the temporary volume in which an instance's new files are prepared.
    public PoolVolume incoming(StoredInstance instance) {
        return of(instance).temporary(VolumeName.Purpose.INCOMING, instance.id());
    }

    /// Returns the directory that is an instance's `/` while its volume is mounted.
    public Path rootfs(StoredInstance instance) {
        return new InstanceVolume(of(instance).path()).rootfs();
    }

    /// Returns the settings for a new volume of the instance.
    public VolumeSettings settings(StoredInstance instance) {
        var size = rootSize(instance.expandedDevices());
        return new VolumeSettings(
                size.isEmpty()
                        ? pools.defaultSize(rootPool(instance.expandedDevices()))
                        : VolumeSizes.bytes(size),
                "");
    }

    /// Returns the root disk's `size`; empty if it has none.
    public static String rootSize(Map<String, Map<String, String>> devices) {
        return rootDevice(devices).map(devices::get).map(keys -> keys.get("size")).orElse("");
    }

    /// Lists the instance volumes in the named pools.
    public Inventory inventory(List<String> names) {
        return pools.inventory(names, VolumeName.Kind.CONTAINER);
    }

    /// Returns a custom volume.
    ///
    /// @param owner the project that it belongs to
    public PoolVolume custom(String pool, String owner, String volume) {
        return pools.volume(
                pool, VolumeName.custom(owner.isEmpty() ? Project.DEFAULT : owner, volume));
    }

    /// Returns the name of the root disk device.
    public static Optional<String> rootDevice(Map<String, Map<String, String>> devices) {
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
    public static InstanceUpdate rootedOn(
            String pool, InstanceUpdate own, Map<String, Map<String, String>> expanded) {
        return rootPool(expanded).equals(pool) ? own : withRoot(pool, own, expanded);
    }

    /// Sets the pool of a local root disk, if there is one.
    public static InstanceUpdate inPool(InstanceUpdate own, String pool) {
        return withRoot(pool, own, new TreeMap<>(own.devices()));
    }

    private static InstanceUpdate withRoot(
            String pool, InstanceUpdate own, Map<String, Map<String, String>> expanded) {
        var devices = new TreeMap<>(own.devices());
        rootDevice(expanded)
                .ifPresent(name -> {
                    var keys = new TreeMap<>(expanded.getOrDefault(name, Map.of()));
                    keys.put("pool", pool);
                    devices.put(name, keys);
                });
        return own.withDevices(devices);
    }

    public static boolean isRoot(Map<String, String> device) {
        return "disk".equals(device.get("type"))
                && "/".equals(device.get("path"))
                && device.getOrDefault("source", "").isEmpty();
    }
}
