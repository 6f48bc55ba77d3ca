package dev.pileus.model.definitions;

import dev.pileus.api.HostDevices;
import dev.pileus.api.HostDevices.Disk;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of validating a member-specific configuration value.
///
/// @param kind the suffix of the message key for the result
/// @param about the size in bytes of the disk that a pool's `source` names, if the verdict is a
///   warning about its content; otherwise 0
public record MemberValue(Verdict verdict, String kind, long about) {
    private static final String DEVICES = "/dev/";
    private static final Set<String> NEED_PARENT = Set.of("macvlan", "sriov", "physical");

    /// Whether the server is expected to accept the value.
    public enum Verdict {
        FINE,
        DOUBTFUL,
        REFUSED
    }

    public boolean isRefused() {
        return verdict == Verdict.REFUSED;
    }

    /// Returns whether a required value has not been entered yet, which the form should not
    /// highlight as an error.
    public boolean isMissing() {
        return kind.equals("parent") || kind.equals("fileSystem");
    }

    /// Returns whether the `source` of a driver's pools can be a disk.
    public static boolean takesDisks(String driver) {
        return Set.of("btrfs", "lvm", "lvmcluster", "zfs").contains(driver);
    }

    /// Validates the value of a member-specific key.
    ///
    /// @param type driver of a pool, type of a network
    /// @param devices the member's disks and interfaces; empty if unknown
    /// @param wipes whether the disk's content may be erased
    /// @return empty if there is nothing to report
    public static Optional<MemberValue> check(
            String type, String key, String value, Optional<HostDevices> devices, boolean wipes) {
        return switch (key) {
            case "source" -> source(type, value, devices, wipes);
            case "size" ->
                    value.isEmpty() || ByteSizes.isValid(value)
                            ? Optional.empty()
                            : Optional.of(new MemberValue(Verdict.REFUSED, "size", 0));
            case "parent", "bridge.external_interfaces" -> networkInterface(type, value, devices);
            default -> Optional.empty();
        };
    }

    private static Optional<MemberValue> source(
            String driver, String value, Optional<HostDevices> devices, boolean wipes) {
        if (driver.equals("dir")) {
            if (value.isEmpty()) {
                return Optional.of(new MemberValue(Verdict.FINE, "stateDirectory", 0));
            }
            return value.startsWith("/")
                    ? Optional.empty()
                    : Optional.of(new MemberValue(Verdict.REFUSED, "path", 0));
        }
        if (driver.equals("cephfs") && value.isEmpty()) {
            return Optional.of(new MemberValue(Verdict.REFUSED, "fileSystem", 0));
        }
        if (driver.equals("ceph") && value.isEmpty()) {
            return Optional.of(new MemberValue(Verdict.FINE, "osdPool", 0));
        }
        if (!Set.of("btrfs", "lvm", "zfs").contains(driver)) {
            return Optional.empty();
        }
        if (value.isEmpty()) {
            return Optional.of(new MemberValue(Verdict.FINE, "loop", 0));
        }
        if (!value.startsWith(DEVICES) || devices.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                devices.get().storage().disks().stream()
                        .filter(disk -> disk.path().equals(value))
                        .findFirst()
                        .map(disk -> disk(disk, wipes))
                        .orElse(new MemberValue(Verdict.DOUBTFUL, "unseen", 0)));
    }

    private static MemberValue disk(Disk disk, boolean wipes) {
        if (disk.mounted() || disk.readOnly()) {
            return new MemberValue(Verdict.REFUSED, disk.mounted() ? "mounted" : "readOnly", 0);
        }
        // Treats even a writable disk that is not reported as mounted as doubtful: Incus 6.0 and
        // LXD 5.0 report neither mounts nor a file system on a whole disk.
        var kind = wipes ? "wiped" : disk.partitions().isEmpty() ? "empty" : "partitions";
        return new MemberValue(Verdict.DOUBTFUL, kind, disk.size());
    }

    private static Optional<MemberValue> networkInterface(
            String type, String value, Optional<HostDevices> devices) {
        if (value.isEmpty() && type.equals("bridge")) {
            return Optional.of(new MemberValue(Verdict.FINE, "noInterface", 0));
        }
        if (value.isEmpty()) {
            return NEED_PARENT.contains(type)
                    ? Optional.of(new MemberValue(Verdict.REFUSED, "parent", 0))
                    : Optional.empty();
        }
        var known = devices.map(HostDevices::interfaces);
        return known.isEmpty()
                        || Set.copyOf(known.get()).containsAll(List.of(value.split(" *, *", -1)))
                ? Optional.empty()
                : Optional.of(new MemberValue(Verdict.DOUBTFUL, "unseen", 0));
    }
}
