package dev.pileus.model.backup.proof;

import dev.pileus.api.Instance;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Decides which keys and devices an instance keeps in a test. Lists what is harmless, so that
/// whatever a later server adds is left out.
final class Isolation {
    static final String PRIVILEGED = "security.privileged";

    /// LXD's `instances.migration.stateful`, which MicroCloud sets, adds this key to the expanded
    /// keys of every instance that lacks it.
    private static final String STATEFUL = "migration.stateful";

    /// Matches the keys that concern only the guest and its files.
    private static final Pattern KEYS =
            Pattern.compile(
                    "(user(?!\\.pileus\\.)|image|environment|cloud-init|oci|systemd|smbios11)\\..+"
                            + "|limits\\.(memory|processes|cpu\\.allowance|kernel\\..+)|boot\\.mode"
                            + "|security\\.(nesting|secureboot|csm|devlxd|guestapi"
                            + "|idmap\\.(isolated|size))"
                            + "|volatile\\.(base_image|apply_template|last_state\\.idmap"
                            + "|container\\.oci|cloud-init\\.instance-id)");

    /// Lacks `required`, with which an instance could start without its volume.
    private static final Set<String> DISK_KEYS =
            Set.of(
                    "type",
                    "path",
                    "pool",
                    "source",
                    "size",
                    "size.state",
                    "readonly",
                    "dependent",
                    "boot.priority",
                    "io.bus");

    /// Matches the sources of the disks that the server generates.
    private static final Pattern GENERATED =
            Pattern.compile("(cloud-init|agent):config|tmpfs(-overlay)?:");

    private Isolation() {}

    /// Returns the keys that an instance keeps, including those of its profiles.
    static Map<String, String> config(Instance source, boolean privileged) {
        var config = new TreeMap<>(source.expandedConfig());
        config.entrySet()
                .removeIf(one ->
                        !isHarmless(one.getKey(), one.getValue())
                                && !(privileged && one.getKey().equals(PRIVILEGED)));
        config.put("boot.autostart", "false");
        if (source.isVirtualMachine()) {
            // With this key on, LXD refuses a TPM, file system volumes and volumes of local pools.
            config.put(STATEFUL, "false");
        }
        return config;
    }

    private static boolean isHarmless(String key, String value) {
        // A set of processors is a part of the host; their number is not.
        return KEYS.matcher(key).matches() || (key.equals("limits.cpu") && value.matches("\\d+"));
    }

    /// Returns the devices that an instance keeps, still with their original pools and volumes.
    static Map<String, Map<String, String>> devices(Instance source) {
        var devices = new TreeMap<String, Map<String, String>>();
        source.expandedDevices()
                .forEach((name, device) -> {
                    var type = device.getOrDefault("type", "");
                    boolean managed =
                            !device.getOrDefault("pool", "").isEmpty()
                                    || GENERATED
                                            .matcher(device.getOrDefault("source", ""))
                                            .matches();
                    if (type.equals("disk") && managed) {
                        var disk = new TreeMap<>(device);
                        disk.keySet().retainAll(DISK_KEYS);
                        devices.put(name, disk);
                    } else if (type.equals("tpm") && source.isVirtualMachine()) {
                        devices.put(name, Map.of("type", type));
                    }
                });
        return devices;
    }

    /// Returns whether an imported instance has exactly the wanted devices and keys, apart from the
    /// keys that the server maintains.
    static boolean holds(Instance wanted, Instance imported) {
        return !imported.ephemeral()
                && imported.expandedDevices().equals(wanted.devices())
                && settings(imported.expandedConfig()).equals(settings(wanted.config()));
    }

    private static Map<String, String> settings(Map<String, String> config) {
        var settings = new TreeMap<>(config);
        settings.entrySet()
                .removeIf(one -> one.getKey().startsWith("volatile.") || one.getValue().isEmpty());
        settings.remove(STATEFUL);
        return settings;
    }
}
