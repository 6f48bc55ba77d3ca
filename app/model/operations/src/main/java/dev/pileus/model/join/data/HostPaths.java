package dev.pileus.model.join.data;

import dev.pileus.api.Flags;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files and folders of the host that a dead member's instances need. A recovery fails for all
/// instances if one of these is missing, and a reinstalled host usually lacks them.
public record HostPaths(Map<InstanceKey, List<String>> byInstance) {
    public static final HostPaths NONE = new HostPaths(Map.of());

    public HostPaths {
        byInstance = Map.copyOf(byInstance);
    }

    /// Reads the devices that the records lack from the profiles and the database; blocks.
    public static HostPaths read(
            ServerApi cluster, ClusterImage image, String member, MemberRecords records) {
        var own = new DatabaseRecords(cluster, member).devices().orElse(Map.of());
        var inherited = new HashMap<InstanceKey, Map<String, Map<String, String>>>();
        for (var profile : image.definitions().profiles()) {
            profile.usedBy().stream()
                    .flatMap(url -> InstanceKey.ofUrl(url).stream())
                    .forEach(user ->
                            inherited
                                    .computeIfAbsent(user, _ -> new HashMap<>())
                                    .putAll(profile.devices()));
        }
        var paths = new HashMap<InstanceKey, List<String>>();
        for (var item : records.items()) {
            if (item.type() == DataItem.Type.INSTANCE) {
                var devices = new HashMap<>(inherited.getOrDefault(item.key(), Map.of()));
                devices.putAll(own.getOrDefault(item.key(), Map.of()));
                paths.put(
                        item.key(),
                        required(
                                item.instance() == null
                                        ? DeviceReferences.of(devices)
                                        : item.devices()));
            }
        }
        return new HostPaths(paths);
    }

    private static List<String> required(Stream<DeviceReferences> devices) {
        return devices.filter(device -> device.type().equals("disk") && device.pool().isEmpty())
                .filter(disk -> disk.get("required").isEmpty() || Flags.isOn(disk.get("required")))
                .filter(disk -> !Flags.isOn(disk.get("optional")))
                .map(disk -> disk.get("source"))
                .filter(source -> source.startsWith("/"))
                .toList();
    }

    public List<String> all() {
        return byInstance.values().stream().flatMap(List::stream).distinct().sorted().toList();
    }

    public List<String> of(DataItem item) {
        return item.type() == DataItem.Type.INSTANCE
                ? byInstance.getOrDefault(item.key(), List.of())
                : List.of();
    }
}
