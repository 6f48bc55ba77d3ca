package dev.pileus.scriptlet;

import dev.pileus.api.Instance;
import dev.pileus.base.Sizes;
import dev.pileus.starlark.source.StarlarkException;
import java.util.Map;
import java.util.regex.Pattern;

/// The CPU, memory and disk needs of an instance, as the scriptlet function
/// `get_instance_resources` returns them. A limit that is not set counts as 0 for a container, and
/// as its default for a virtual machine.
///
/// @param memorySize in bytes
/// @param rootDiskSize in bytes
record InstanceDemand(long cpuCores, long memorySize, long rootDiskSize) {

    private static final Pattern CPU_RANGE = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");
    private static final Pattern TOPOLOGY_PART =
            Pattern.compile("(?:sockets|cores|threads)=(\\d{1,6})");

    static InstanceDemand of(PlacementRequest request) {
        var instance = request.instance();
        // Skips the default limits of virtual machines for a relocation, whose request has no
        // instance type in Incus.
        boolean machine =
                instance.type().equals(Instance.VIRTUAL_MACHINE)
                        && request.reason() != PlacementRequest.Reason.RELOCATION;
        var rootDisk =
                instance.devices().values().stream()
                        .filter(device ->
                                "disk".equals(device.get("type")) && "/".equals(device.get("path")))
                        .filter(device -> device.getOrDefault("source", "").isEmpty())
                        .findFirst();
        return new InstanceDemand(
                cores(setting(instance.config(), "limits.cpu", machine ? "1" : "0"), machine),
                bytes(
                        setting(instance.config(), "limits.memory", machine ? "1GiB" : "0"),
                        "limits.memory"),
                rootDisk.map(disk ->
                                bytes(
                                        setting(disk, "size", machine ? "10GiB" : "0"),
                                        "root disk size"))
                        .orElse(0L));
    }

    private static String setting(Map<String, String> config, String key, String fallback) {
        var value = config.getOrDefault(key, "");
        return value.isEmpty() ? fallback : value;
    }

    /// Returns the number of CPUs in a `limits.cpu` value: a count, a set of pinned CPUs such as
    /// `0-3,8`, or a topology such as `sockets=2,cores=4`.
    private static long cores(String limit, boolean machine) {
        if (limit.matches("\\d{1,18}")) {
            return Long.parseLong(limit);
        }
        boolean topology = machine && limit.contains("=");
        long cores = topology ? 1 : 0;
        for (var part : limit.split(",", -1)) {
            var match = (topology ? TOPOLOGY_PART : CPU_RANGE).matcher(part);
            if (!match.matches()) {
                throw unreadable("limits.cpu", "Invalid cpuset value: " + limit);
            }
            long first = Long.parseLong(match.group(1));
            if (topology) {
                cores *= first;
            } else {
                cores +=
                        match.group(2) == null
                                ? 1
                                : Math.max(0, Long.parseLong(match.group(2)) - first + 1);
            }
        }
        return cores;
    }

    /// Parses a size such as `2GiB` into bytes. Refuses a percentage, as Incus does.
    private static long bytes(String size, String what) {
        return Sizes.parseBytes(size).orElseThrow(() -> unreadable(what, "Invalid value: " + size));
    }

    private static StarlarkException unreadable(String what, String reason) {
        return StarlarkException.failure(
                "Failed to calculate instance resource usage: Failed parsing instance resources "
                        + what
                        + ": "
                        + reason);
    }
}
