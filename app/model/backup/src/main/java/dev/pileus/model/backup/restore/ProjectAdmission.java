package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.base.Sizes;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Predicts the common reasons for which a project refuses an instance. The server checks the rest.
record ProjectAdmission(Project project) {
    /// Returns whether a key limits or restricts a project.
    static boolean isConstraint(String key) {
        return key.startsWith("limits.") || key.startsWith("restricted");
    }

    /// Returns the keys of the limits that these instances together exceed, or for which the last
    /// one lacks a value.
    Stream<String> exceeded(List<ExpandedInstance> instances) {
        return project.config().keySet().stream()
                .sorted()
                .filter(key -> {
                    var limit = Sizes.parse(setting(key));
                    if (limit.isEmpty() || !key.startsWith("limits.")) {
                        return false;
                    }
                    var own = use(key, instances.getLast());
                    return own.isEmpty()
                            || (own.getAsLong() > 0
                                    && instances.stream()
                                                    .mapToLong(one -> use(key, one).orElse(0))
                                                    .sum()
                                            > limit.getAsLong());
                });
    }

    private static OptionalLong use(String limit, ExpandedInstance instance) {
        return switch (limit) {
            case "limits.instances" -> OptionalLong.of(1);
            case "limits.containers" -> OptionalLong.of(instance.isVirtualMachine() ? 0 : 1);
            case "limits.virtual-machines" -> OptionalLong.of(instance.isVirtualMachine() ? 1 : 0);
            case "limits.cpu", "limits.memory" -> amount(instance.setting(limit));
            case "limits.processes" ->
                    instance.isVirtualMachine()
                            ? OptionalLong.of(0)
                            : amount(instance.setting(limit));
            case "limits.disk" ->
                    amount(
                            DeviceReferences.of(instance.devices())
                                    .filter(DeviceReferences::isRoot)
                                    .map(root -> root.get("size"))
                                    .findFirst()
                                    .orElse(""));
            default -> OptionalLong.of(0);
        };
    }

    private static OptionalLong amount(String text) {
        return text.isEmpty() ? OptionalLong.empty() : Sizes.parse(text);
    }

    /// Returns the keys of the restrictions that an instance violates.
    ///
    /// @param groups the cluster groups of its member; empty if it has no member
    Stream<String> violated(ExpandedInstance instance, String pool, List<String> groups) {
        if (!isRestricted()) {
            return Stream.empty();
        }
        var needed = new TreeSet<String>();
        if (!instance.isVirtualMachine() && Flags.isOn(instance.setting("security.privileged"))) {
            needed.add("restricted.containers.privilege");
        }
        if (!instance.isVirtualMachine() && Flags.isOn(instance.setting("security.nesting"))) {
            needed.add("restricted.containers.nesting");
        }
        if (instance.config().keySet().stream()
                .anyMatch(key -> key.matches("raw\\.(?!idmap).*|linux\\.kernel_modules"))) {
            needed.add(lowLevel(instance.isVirtualMachine()));
        }
        DeviceReferences.of(instance.devices())
                .filter(this::needsPermission)
                .forEach(device -> needed.add("restricted.devices." + device.type()));
        needed.removeIf(this::allows);
        var networks =
                DeviceReferences.of(instance.devices())
                        .map(DeviceReferences::network)
                        .filter(name -> !name.isEmpty());
        networks.forEach(name ->
                unlisted("restricted.networks.access", List.of(name)).ifPresent(needed::add));
        unlisted("restricted.storage-pools.access", List.of(pool)).ifPresent(needed::add);
        unlisted("restricted.cluster.groups", groups).ifPresent(needed::add);
        return needed.stream();
    }

    /// Warns of the checks that only an import meets.
    Optional<Remark> importCaution(Instance source, Capabilities server) {
        boolean limited =
                project.config().keySet().stream().anyMatch(key -> key.startsWith("limits."));
        var lowLevel = lowLevel(source.isVirtualMachine());
        if (server.archives().restrictsImportedVolatileKeys()
                && (limited || isRestricted())
                && !allows(lowLevel)) {
            return Optional.of(Remark.caution("restore.check.volatile", project.name(), lowLevel));
        }
        return Optional.of(Remark.caution("restore.check.twice", project.name()))
                .filter(_ -> limited && server.archives().countsImportsTwice());
    }

    private boolean needsPermission(DeviceReferences device) {
        boolean blocked = setting("restricted.devices." + device.type()).equals("block");
        return switch (device.type()) {
            case "disk" ->
                    !device.isRoot()
                            && !device.get("source").matches("(cloud-init|agent):config")
                            && (blocked || device.pool().isEmpty());
            case "nic" -> blocked || device.get("network").isEmpty();
            case "gpu",
                    "infiniband",
                    "pci",
                    "proxy",
                    "unix-block",
                    "unix-char",
                    "unix-hotplug",
                    "usb" ->
                    true;
            default -> false;
        };
    }

    /// Returns the key if its list has none of the names.
    private Optional<String> unlisted(String key, List<String> names) {
        return Optional.of(key)
                .filter(_ ->
                        !setting(key).isEmpty()
                                && !names.isEmpty()
                                && Stream.of(setting(key).split(",", -1))
                                        .map(String::strip)
                                        .noneMatch(names::contains));
    }

    private static String lowLevel(boolean ofVirtualMachine) {
        return ofVirtualMachine
                ? "restricted.virtual-machines.lowlevel"
                : "restricted.containers.lowlevel";
    }

    private boolean isRestricted() {
        return Flags.isOn(setting("restricted"));
    }

    private boolean allows(String key) {
        return setting(key).equals("allow");
    }

    private String setting(String key) {
        return project.config().getOrDefault(key, "");
    }
}
