package dev.pileus.model.instances.copies;

import dev.pileus.api.Flags;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects the devices that matter when a root disk is copied.
public final class DeviceFilters {
    private DeviceFilters() {}

    /// Returns the sorted names of the devices that match.
    public static List<String> names(
            Map<String, Map<String, String>> devices, Predicate<Map<String, String>> filter) {
        return devices.entrySet().stream()
                .filter(device -> filter.test(device.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    public static boolean isRoot(Map<String, String> device) {
        return "disk".equals(device.get("type")) && "/".equals(device.get("path"));
    }

    /// Matches custom volumes and paths of the host.
    public static boolean isAttachedDisk(Map<String, String> device) {
        return isVolume(device)
                || ("disk".equals(device.get("type"))
                        && device.getOrDefault("source", "").matches("(/|ceph(fs)?:).*"));
    }

    public static boolean isVolume(Map<String, String> device) {
        return "disk".equals(device.get("type")) && !isRoot(device) && device.containsKey("pool");
    }

    public static boolean isDependent(Map<String, String> device) {
        return Flags.isOn(device.getOrDefault("dependent", ""));
    }

    /// Matches a device with an address, a port or hardware that only one instance can have.
    public static boolean isExclusive(Map<String, String> device) {
        return Stream.of("ipv4.address", "ipv6.address", "hwaddr", "host_name", "address")
                        .anyMatch(device::containsKey)
                || "physical".equals(device.get("nictype"))
                || (device.containsKey("listen")
                        && device.getOrDefault("bind", "host").equals("host"));
    }
}
