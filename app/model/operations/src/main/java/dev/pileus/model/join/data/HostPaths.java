package dev.pileus.model.join.data;

import dev.pileus.api.Flags;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        var database = new DatabaseRecords(cluster, member);
        var own = database.devices().orElse(Map.of());
        var profiles = database.profiles().orElseGet(() -> unordered(image));
        var paths = new HashMap<InstanceKey, List<String>>();
        for (var item : records.items()) {
            if (item.type() == DataItem.Type.INSTANCE) {
                var key = item.key();
                var devices =
                        expanded(
                                image,
                                key,
                                profiles.getOrDefault(key, List.of()),
                                own.getOrDefault(key, Map.of()));
                paths.put(
                        key,
                        required(
                                item.instance() == null
                                        ? DeviceReferences.of(devices)
                                        : item.devices()));
            }
        }
        return new HostPaths(paths);
    }

    /// Returns the profiles of each instance as far as the API tells them, which is without order.
    private static Map<InstanceKey, List<String>> unordered(ClusterImage image) {
        var profiles = new HashMap<InstanceKey, List<String>>();
        for (var profile : image.definitions().profiles()) {
            profile.usedBy().stream()
                    .flatMap(url -> InstanceKey.ofUrl(url).stream())
                    .forEach(user ->
                            profiles.computeIfAbsent(user, _ -> new ArrayList<>())
                                    .add(profile.name()));
        }
        return profiles;
    }

    /// Lays an instance's own devices over those of its profiles.
    static Map<String, Map<String, String>> expanded(
            ClusterImage image,
            InstanceKey key,
            List<String> profiles,
            Map<String, Map<String, String>> own) {
        var devices = new TreeMap<String, Map<String, String>>();
        var home = image.definitions().home(key.project(), "features.profiles");
        for (var name : profiles) {
            image.definitions()
                    .profile(home, name)
                    .ifPresent(profile -> devices.putAll(profile.devices()));
        }
        devices.putAll(own);
        return devices;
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
