package dev.pileus.model.restore.internal;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The changes that the keys and devices of an instance, snapshot or profile need on a target.
///
/// @param pools the new names by the old ones, as in `networks`
/// @param volumes the new names of attached volumes, by the old `POOL/NAME`
/// @param identity a new UUID, with which the generated MAC addresses are dropped; empty to keep
///   both
public record ConfigRewrite(
        KeyTranslation keys,
        Map<String, String> pools,
        Map<String, String> networks,
        Map<String, String> volumes,
        String identity) {
    public static final ConfigRewrite NONE =
            new ConfigRewrite(KeyTranslation.NONE, Map.of(), Map.of(), Map.of(), "");

    static final String UUID_KEY = "volatile.uuid";

    public ConfigRewrite {
        pools = changes(pools);
        networks = changes(networks);
        volumes = Map.copyOf(volumes);
    }

    private static Map<String, String> changes(Map<String, String> names) {
        return names.entrySet().stream()
                .filter(one -> !one.getKey().equals(one.getValue()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public ConfigRewrite withKeys(KeyTranslation other) {
        return new ConfigRewrite(other, pools, networks, volumes, identity);
    }

    public ConfigRewrite withPools(Map<String, String> other) {
        return new ConfigRewrite(keys, other, networks, volumes, identity);
    }

    public ConfigRewrite withNetworks(Map<String, String> other) {
        return new ConfigRewrite(keys, pools, other, volumes, identity);
    }

    public ConfigRewrite withIdentity(String uuid) {
        return new ConfigRewrite(keys, pools, networks, volumes, uuid);
    }

    ConfigRewrite withVolumes(Map<String, String> other) {
        return new ConfigRewrite(keys, pools, networks, other, identity);
    }

    String pool(String name) {
        return pools.getOrDefault(name, name);
    }

    String network(String name) {
        return networks.getOrDefault(name, name);
    }

    public Map<String, String> config(Map<String, String> config) {
        var result = keys.apply("instance", config);
        if (!identity.isEmpty()) {
            result.keySet()
                    .removeIf(key ->
                            key.matches(
                                    "volatile\\.(.+\\.(hwaddr|host_name)|vsock_id|uuid\\.generation)"));
            result.put(UUID_KEY, identity);
        }
        return result;
    }

    public Map<String, Map<String, String>> devices(Map<String, Map<String, String>> devices) {
        var result = new TreeMap<>(devices);
        result.replaceAll((_, device) -> device(device));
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
        if (volume != null) {
            result.put("source", volume + device.get("source").substring(device.volume().length()));
        }
        return result;
    }
}
