package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Remark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Warns of disks outside the storage pools: host paths, RBD images and CephFS paths. No archive
/// holds their data, so an arriving instance may write into that of its original.
final class ExternalDisks {

    /// A source on one member, or on any if the member is empty.
    private record Disk(String member, String source) {}

    private final Map<Disk, InstanceKey> users = new HashMap<>();

    /// Records an instance that the target has already.
    void add(ExpandedInstance present) {
        for (var device : disks(present).toList()) {
            users.putIfAbsent(new Disk("", device.get("source")), present.key());
            users.putIfAbsent(new Disk(present.member(), device.get("source")), present.key());
        }
    }

    List<Remark> of(ExpandedInstance arriving) {
        return disks(arriving).map(device -> caution(arriving, device)).toList();
    }

    private Remark caution(ExpandedInstance arriving, DeviceReferences device) {
        var title = arriving.key().title();
        var source = device.get("source");
        boolean onHost = source.startsWith("/");
        var user = users.get(new Disk(onHost ? arriving.member() : "", source));
        if (user != null && !Flags.isOn(device.get("readonly"))) {
            return Remark.caution("restore.check.sharedDisk", title, source, user.title());
        }
        return Remark.caution(
                onHost ? "restore.check.hostPath" : "restore.check.cephDisk", title, source);
    }

    private static Stream<DeviceReferences> disks(ExpandedInstance instance) {
        return DeviceReferences.of(instance.devices()).filter(device -> isExternal(device.keys()));
    }

    private static boolean isExternal(Map<String, String> device) {
        return !device.containsKey("pool") && DeviceFilters.isAttachedDisk(device);
    }

    /// Returns whether a device lets its instance write to such a disk.
    static boolean isWritable(Map<String, String> device) {
        return isExternal(device) && !Flags.isOn(device.getOrDefault("readonly", ""));
    }

    /// Makes such a disk read-only, and leaves other devices as they are. Servers refuse a
    /// recursive mount that is read-only, so that one is turned off.
    static Map<String, String> readOnly(Map<String, String> device) {
        if (!isWritable(device)) {
            return device;
        }
        var result = new TreeMap<>(device);
        result.put("readonly", "true");
        return Flags.isOn(device.getOrDefault("recursive", "")) ? TwinDevices.TURNED_OFF : result;
    }
}
