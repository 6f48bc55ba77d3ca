package dev.pileus.model.settings;

import static java.util.Map.entry;

import dev.pileus.model.cluster.ClusterImage;
import java.util.Map;

/// The names, defaults and scopes of the server keys that Incus, LXD and our engine have in common.
public final class ServerKeys {

    public static final String MAX_VOTERS = "cluster.max_voters";
    public static final String MAX_STANDBY = "cluster.max_standby";
    public static final String OFFLINE_THRESHOLD = "cluster.offline_threshold";
    public static final String HEALING_THRESHOLD = "cluster.healing_threshold";
    public static final String IMAGE_REPLICAS = "cluster.images_minimal_replica";
    public static final String JOIN_TOKEN_EXPIRY = "cluster.join_token_expiry";
    public static final String TRUST_TOKEN_EXPIRY = "core.remote_token_expiry";
    public static final String REBALANCE_INTERVAL = "cluster.rebalance.interval";
    public static final String REBALANCE_THRESHOLD = "cluster.rebalance.threshold";
    public static final String REBALANCE_BATCH = "cluster.rebalance.batch";
    public static final String REBALANCE_COOLDOWN = "cluster.rebalance.cooldown";
    public static final String SCRIPTLET = "instances.placement.scriptlet";
    public static final String AUTO_UPDATE_CACHED = "images.auto_update_cached";
    public static final String AUTO_UPDATE_INTERVAL = "images.auto_update_interval";
    public static final String CACHE_EXPIRY = "images.remote_cache_expiry";
    public static final String IMAGE_COMPRESSION = "images.compression_algorithm";
    public static final String IMAGE_ARCHITECTURE = "images.default_architecture";
    static final String HTTPS_ADDRESS = "core.https_address";
    static final String CLUSTER_ADDRESS = "cluster.https_address";

    private static final Map<String, String> DEFAULTS =
            Map.ofEntries(
                    entry(MAX_VOTERS, "3"),
                    entry(MAX_STANDBY, "2"),
                    entry(OFFLINE_THRESHOLD, "20"),
                    entry(HEALING_THRESHOLD, "0"),
                    entry(IMAGE_REPLICAS, "3"),
                    entry(JOIN_TOKEN_EXPIRY, "3H"),
                    entry(REBALANCE_INTERVAL, "0"),
                    entry(REBALANCE_THRESHOLD, "20"),
                    entry(REBALANCE_BATCH, "1"),
                    entry(REBALANCE_COOLDOWN, "6H"),
                    entry(AUTO_UPDATE_CACHED, "true"),
                    entry(AUTO_UPDATE_INTERVAL, "6"),
                    entry(CACHE_EXPIRY, "10"),
                    entry(IMAGE_COMPRESSION, "gzip"),
                    entry("backups.compression_algorithm", "gzip"),
                    entry("core.https_allowed_credentials", "false"),
                    entry("core.metrics_authentication", "true"),
                    entry("core.shutdown_action", "shutdown"),
                    entry("core.shutdown_timeout", "5"),
                    entry("core.trust_ca_certificates", "false"),
                    entry("network.ovn.integration_bridge", "br-int"));

    private ServerKeys() {}

    /// Returns the value that servers use while a key is unset; empty if there is none or it is not
    /// known.
    public static String defaultOf(String key) {
        return DEFAULTS.getOrDefault(key, "");
    }

    /// Returns whether a key is known to have one value for the whole cluster.
    static boolean isGlobal(String key) {
        return DEFAULTS.containsKey(key)
                || key.equals(SCRIPTLET)
                || key.equals(TRUST_TOKEN_EXPIRY)
                || key.startsWith("user.");
    }

    /// Returns whether two values mean the same. Servers drop a value that equals the default.
    public static boolean same(String key, String one, String other) {
        return effective(key, one).equals(effective(key, other));
    }

    private static String effective(String key, String value) {
        return value.isEmpty() ? defaultOf(key) : value;
    }

    /// Returns the cluster-wide value of a key; empty if it is unset.
    public static String valueIn(ClusterImage image, String key) {
        return image.server().config().getOrDefault(key, "");
    }
}
