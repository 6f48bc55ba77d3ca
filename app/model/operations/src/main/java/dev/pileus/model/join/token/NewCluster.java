package dev.pileus.model.join.token;

import dev.pileus.api.Server;
import dev.pileus.api.TrustToken;
import dev.pileus.model.members.tokens.JoinInstructions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The settings with which a standalone server becomes the first member of a cluster.
///
/// @param name of the member
/// @param address `host:port` of the API
/// @param clusterAddress `host:port` for the other members; empty to use the API's address
/// @param pool driver of a new storage pool `default`; empty for none
/// @param root pool for the default profile's root disk; empty to leave that device unchanged
/// @param bridge name of a new network for instances; empty for none
public record NewCluster(
        String name,
        String address,
        String clusterAddress,
        String pool,
        String root,
        String bridge) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    /// The name of the new storage pool, the same as the stock client uses.
    public static final String POOL = "default";

    /// Returns whether a member name is accepted by every server and needs no escaping in a shell
    /// or a URL.
    public static boolean canBeCalled(String member) {
        return NAME.matcher(member).matches();
    }

    /// Returns the server configuration keys that set the addresses, and let trust tokens expire.
    public Map<String, String> config(Server server) {
        var config = new LinkedHashMap<String, String>();
        config.put("core.https_address", address);
        if (!clusterAddress.isEmpty()) {
            config.put("cluster.https_address", clusterAddress);
        }
        config.putAll(TrustToken.missingExpiry(server));
        return config;
    }

    /// Returns the devices to add to the default profile.
    public Map<String, Map<String, String>> devices() {
        var devices = new LinkedHashMap<String, Map<String, String>>();
        if (!root.isEmpty()) {
            devices.put("root", orderedMap("path", "/", "pool", root, "type", "disk"));
        }
        if (!bridge.isEmpty()) {
            devices.put("eth0", orderedMap("name", "eth0", "network", bridge, "type", "nic"));
        }
        return devices;
    }

    /// Returns these settings as YAML for `init --preseed`.
    public String preseed(Server server) {
        var document = new LinkedHashMap<String, Object>();
        document.put("config", config(server));
        if (!pool.isEmpty()) {
            document.put("storage_pools", List.of(orderedMap("name", POOL, "driver", pool)));
        }
        if (!bridge.isEmpty()) {
            document.put("networks", List.of(orderedMap("name", bridge, "type", "bridge")));
        }
        if (!devices().isEmpty()) {
            var profile = new LinkedHashMap<String, Object>();
            profile.put("name", "default");
            profile.put("devices", devices());
            document.put("profiles", List.of(profile));
        }
        var cluster = new LinkedHashMap<String, Object>();
        cluster.put("server_name", name);
        cluster.put("enabled", true);
        document.put("cluster", cluster);
        return JoinInstructions.yaml(document);
    }

    /// Builds a map from alternating keys and values, preserving their order.
    private static Map<String, String> orderedMap(String... pairs) {
        var map = new LinkedHashMap<String, String>();
        for (int index = 0; index < pairs.length; index += 2) {
            map.put(pairs[index], pairs[index + 1]);
        }
        return map;
    }
}
