package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.cluster.ClusterDefinitions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The changes that the keys and devices of an instance, snapshot or profile need on a target.
///
/// @param pools the new names by the old ones, as in `networks`
/// @param volumes the new names of attached volumes, by the old `POOL/NAME`; an empty name turns
///   the device off
/// @param added devices that an instance gets unless it has one of that name
/// @param identity a new UUID, with which the generated MAC addresses are dropped; empty to keep
///   both
/// @param twin whether it is a second instance, and where its original is
public record ConfigRewrite(
        KeyTranslation keys,
        Map<String, String> pools,
        Map<String, String> networks,
        Map<String, String> volumes,
        Map<String, Map<String, String>> added,
        String identity,
        Twin twin) {
    public static final ConfigRewrite NONE =
            new ConfigRewrite(
                    KeyTranslation.NONE, Map.of(), Map.of(), Map.of(), Map.of(), "", Twin.NO);

    /// The prefix of the keys that mark an instance while a backup runs. They never come back.
    static final String BACKUP_MARKS = "user.pileus.pause.";

    /// How an instance relates to its original.
    public enum Twin {
        /// It takes the original's place.
        NO,
        /// The target lacks the original, which may still run elsewhere. Autostart is turned off.
        APART,
        /// The target has the original. The twin also loses what only one instance can have, and
        /// cannot write to disks outside the pools.
        BESIDE
    }

    public ConfigRewrite {
        pools = changes(pools);
        networks = changes(networks);
        volumes = Map.copyOf(volumes);
        added = Map.copyOf(added);
    }

    private static Map<String, String> changes(Map<String, String> names) {
        return names.entrySet().stream()
                .filter(one -> !one.getKey().equals(one.getValue()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public ConfigRewrite withKeys(KeyTranslation other) {
        return new ConfigRewrite(other, pools, networks, volumes, added, identity, twin);
    }

    public ConfigRewrite withPools(Map<String, String> other) {
        return new ConfigRewrite(keys, other, networks, volumes, added, identity, twin);
    }

    public ConfigRewrite withNetworks(Map<String, String> other) {
        return new ConfigRewrite(keys, pools, other, volumes, added, identity, twin);
    }

    public ConfigRewrite withIdentity(String uuid) {
        return new ConfigRewrite(keys, pools, networks, volumes, added, uuid, twin);
    }

    ConfigRewrite withTwin(Twin other) {
        return new ConfigRewrite(keys, pools, networks, volumes, added, identity, other);
    }

    ConfigRewrite withVolumes(Map<String, String> other) {
        return new ConfigRewrite(keys, pools, networks, other, added, identity, twin);
    }

    /// Adds the mapped devices that an instance had from its profiles, where the target's profiles
    /// would ignore the mapping or leave a volume unattached.
    ConfigRewrite overridingProfiles(
            Instance source, ImportTarget target, ClusterDefinitions definitions) {
        var expected = ExpandedInstance.of(source, target, this, definitions).devices();
        var overrides = new TreeMap<String, Map<String, String>>();
        source.expandedDevices()
                .forEach((name, original) -> {
                    var wanted = new DeviceReferences(device(original));
                    var given = new DeviceReferences(expected.getOrDefault(name, Map.of()));
                    boolean follows =
                            given.network().equals(wanted.network())
                                    && given.pool().equals(wanted.pool());
                    boolean mapped = !wanted.isRoot() && !wanted.keys().equals(original);
                    if ((mapped && !follows) || lacksVolume(expected, name, wanted)) {
                        overrides.put(name, wanted.keys());
                    }
                });
        return new ConfigRewrite(keys, pools, networks, volumes, overrides, identity, twin);
    }

    /// Adds a harmless device for each one of the target's profiles that would harm the original.
    ConfigRewrite sparingOriginal(
            Instance source, ImportTarget target, ClusterDefinitions definitions) {
        var overrides = new TreeMap<>(added);
        for (var device :
                ExpandedInstance.of(source, target, this, definitions).devices().entrySet()) {
            var harmless = harmless(device.getValue());
            if (!harmless.equals(device.getValue())) {
                overrides.put(device.getKey(), harmless);
            }
        }
        return new ConfigRewrite(keys, pools, networks, volumes, overrides, identity, twin);
    }

    private Map<String, String> harmless(Map<String, String> device) {
        return twin == Twin.BESIDE ? ExternalDisks.readOnly(TwinDevices.of(device)) : device;
    }

    /// Returns whether no device attaches the volume of a disk, and no other device has its path.
    private static boolean lacksVolume(
            Map<String, Map<String, String>> devices, String name, DeviceReferences disk) {
        var others = new TreeMap<>(devices);
        others.remove(name);
        return disk.needsVolume()
                && DeviceReferences.of(devices)
                        .noneMatch(one ->
                                one.pool().equals(disk.pool())
                                        && one.get("source").equals(disk.get("source")))
                && others.values().stream()
                        .noneMatch(one -> disk.get("path").equals(one.get("path")));
    }

    String pool(String name) {
        return pools.getOrDefault(name, name);
    }

    String network(String name) {
        return networks.getOrDefault(name, name);
    }

    public Map<String, String> config(Instance instance) {
        var own = instance.config();
        return config(own, instance.isVirtualMachine() ? instance.expandedConfig() : own);
    }

    /// Rewrites the own keys of an instance or snapshot.
    ///
    /// @param expanded for a virtual machine, its keys with those of its profiles
    Map<String, String> config(Map<String, String> own, Map<String, String> expanded) {
        return config(keys.firmware().settle(own, expanded));
    }

    public Map<String, String> config(Map<String, String> config) {
        var result = keys.apply("instance", config);
        result.keySet().removeIf(key -> key.startsWith(BACKUP_MARKS));
        var identified = identity.isEmpty() ? result : Twins.withIdentity(result, identity);
        return twin == Twin.NO ? identified : AutostartHold.held(identified);
    }

    public Map<String, Map<String, String>> devices(Map<String, Map<String, String>> devices) {
        var result = new TreeMap<>(devices);
        result.replaceAll((_, device) -> device(device));
        added.forEach(result::putIfAbsent);
        return result;
    }

    Map<String, String> device(Map<String, String> original) {
        var device = new DeviceReferences(original);
        var result = new TreeMap<>(original);
        result.computeIfPresent("pool", (_, name) -> pool(name));
        if (!device.network().isEmpty()) {
            result.put(
                    original.containsKey("network") ? "network" : "parent",
                    network(device.network()));
        }
        var volume = volumes.get(device.pool() + "/" + device.volume());
        if ("".equals(volume)) {
            return TwinDevices.TURNED_OFF;
        }
        if (volume != null) {
            result.put("source", volume + device.get("source").substring(device.volume().length()));
        }
        return harmless(result);
    }
}
