package dev.pileus.domain.config;

import dev.pileus.api.TrustToken;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.scriptlet.PlacementScriptlet;
import dev.pileus.scriptlet.ScriptletException;
import dev.pileus.scriptlet.ScriptletThreads;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;

/// The server configuration keys that can be set, with their scope, default and validation rule
/// (contract 12.1, 12.2).
final class ServerConfigKeys {
    static final String HTTPS_ADDRESS = "core.https_address";
    static final String CLUSTER_ADDRESS = "cluster.https_address";
    static final String TRUST_PASSWORD = "core.trust_password";

    private static final int SHORTEST_OFFLINE_THRESHOLD = 10;
    private static final Pattern PROXY =
            Pattern.compile(
                    "(((https?|socks5h?)://)?(([^\\s/@%]|%\\p{XDigit}{2})++@)?([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:\\d{1,5})?/?)?");

    private static final Map<String, ConfigKey> KEYS = new LinkedHashMap<>();

    static {
        cluster("backups.compression_algorithm", "gzip", ValueRule.compression());
        cluster("cluster.max_voters", "3", voters());
        cluster("cluster.max_standby", "2", between(0, 5));
        cluster("cluster.offline_threshold", "20", offlineThreshold());
        cluster("cluster.healing_threshold", "0", Rules.integer());
        cluster("cluster.join_token_expiry", "3H", Rules.expiry());
        cluster("cluster.images_minimal_replica", "3", replicas());
        cluster("cluster.rebalance.batch", "1", Rules.integer());
        cluster("cluster.rebalance.cooldown", "6H", Rules.expiry());
        cluster("cluster.rebalance.interval", "0", Rules.integer());
        cluster("cluster.rebalance.threshold", "20", between(10, 100));
        cluster("core.remote_token_expiry", TrustToken.DEFAULT_EXPIRY, Rules.expiry());
        secret(TRUST_PASSWORD);
        cluster("core.trust_ca_certificates", "false", Rules.bool());
        cluster("core.metrics_authentication", "true", Rules.bool());
        cluster("core.shutdown_timeout", "5", Rules.integer());
        cluster("core.shutdown_action", "shutdown", ValueRule.oneOf("shutdown", "evacuate"));
        for (var free :
                List.of(
                        "core.https_allowed_credentials",
                        "core.https_allowed_headers",
                        "core.https_allowed_methods",
                        "core.https_allowed_origin",
                        "core.https_trusted_proxy",
                        "core.proxy_ignore_hosts")) {
            cluster(free, "", ValueRule.anything());
        }
        cluster("core.proxy_http", "", ValueRule.matching(PROXY));
        cluster("core.proxy_https", "", ValueRule.matching(PROXY));
        cluster("images.auto_update_cached", "true", Rules.bool());
        cluster("images.auto_update_interval", "6", Rules.integer());
        cluster("images.compression_algorithm", "gzip", ValueRule.compression());
        cluster(
                "images.default_architecture",
                "",
                ValueRule.oneOf(
                                "x86_64", "i686", "aarch64", "armv7l", "ppc64le", "s390x",
                                "riscv64")
                        .lacking(
                                "armv[68]l|loongarch64|mips(64)?|ppc(64)?|riscv32",
                                "no default architecture"));
        cluster("images.remote_cache_expiry", "10", Rules.integer());
        cluster("instances.placement.scriptlet", "", Rules.placementScriptlet());
        cluster("instances.nic.host_name", "random", ValueRule.oneOf("random", "mac"));
        cluster("instances.lxcfs.per_instance", "false", Rules.bool());

        member(HTTPS_ADDRESS, Rules.address());
        member(CLUSTER_ADDRESS, Rules.reachableAddress());
        for (var address :
                List.of(
                        "core.bgp_address",
                        "core.debug_address",
                        "core.dns_address",
                        "core.metrics_address",
                        "core.storage_buckets_address")) {
            member(address, Rules.address());
        }
        member("core.bgp_routerid", ValueRule.anything());
        member("core.syslog_socket", Rules.bool());
        member("network.ovs.connection", ValueRule.anything());
        member("storage.backups_volume", ValueRule.anything());
        member("storage.images_volume", ValueRule.anything());
    }

    private ServerConfigKeys() {}

    static Optional<ConfigKey> find(String name) {
        if (name.startsWith("user.") && name.length() > "user.".length()) {
            return Optional.of(
                    new ConfigKey(name, ConfigKey.Scope.CLUSTER, "", ValueRule.anything(), false));
        }
        return Optional.ofNullable(KEYS.get(name))
                .or(() ->
                        UnsupportedKeys.rule("server", name)
                                .map(rule ->
                                        new ConfigKey(
                                                name, ConfigKey.Scope.CLUSTER, "", rule, false)));
    }

    /// Returns all server configuration keys except the free-form `user.*` ones.
    static List<ConfigKey> all() {
        return List.copyOf(KEYS.values());
    }

    /// Normalizes a value for storage: an address has one spelling, which includes its port.
    static String normal(String name, String value) {
        return name.endsWith("_address") && !name.startsWith("user.")
                ? ListenAddress.normalize(value)
                : value;
    }

    private static void cluster(String name, String initial, ValueRule rule) {
        KEYS.put(name, new ConfigKey(name, ConfigKey.Scope.CLUSTER, initial, rule, false));
    }

    private static void secret(String name) {
        KEYS.put(
                name, new ConfigKey(name, ConfigKey.Scope.CLUSTER, "", ValueRule.anything(), true));
    }

    private static void member(String name, ValueRule rule) {
        KEYS.put(name, new ConfigKey(name, ConfigKey.Scope.MEMBER, "", rule, false));
    }

    private static ValueRule voters() {
        return Rules.integer(
                count -> count >= 3 && count % 2 == 1,
                "Value must be an odd number equal to or higher than 3");
    }

    private static ValueRule between(long least, long most) {
        return Rules.integer(
                value -> value >= least && value <= most,
                "Value must be between %d and %d".formatted(least, most));
    }

    private static ValueRule offlineThreshold() {
        return Rules.integer(
                seconds -> seconds > SHORTEST_OFFLINE_THRESHOLD, "Value must be greater than '10'");
    }

    private static ValueRule replicas() {
        return Rules.integer(
                count -> count >= 1 || count == -1, "Invalid value for image replica count");
    }

    /// The definition of a server configuration key.
    ///
    /// @param initial the default value
    /// @param rule not applied to the empty value, which unsets the key
    /// @param secret whether the value is stored as a hash and masked in responses
    record ConfigKey(String name, Scope scope, String initial, ValueRule rule, boolean secret) {
        /// Whether a key is cluster-wide or member-specific.
        enum Scope {
            CLUSTER,
            MEMBER
        }
    }

    /// Validation rules for configuration values, with the stock servers' error messages.
    private static final class Rules {

        private Rules() {}

        static ValueRule integer() {
            return value -> unless(number(value).isPresent(), "invalid integer");
        }

        static ValueRule integer(LongPredicate fits, String complaint) {
            return value -> {
                var number = number(value);
                return number.isEmpty()
                        ? Optional.of("invalid integer")
                        : unless(fits.test(number.getAsLong()), complaint);
            };
        }

        static ValueRule bool() {
            return value -> ValueRule.bool().complaint(value).map(_ -> "invalid boolean");
        }

        static ValueRule expiry() {
            return Expiry::complaint;
        }

        /// Returns the rule for a listen address, which accepts `host`, `host:port`, `[::]:port`
        /// and `:port`. The listener checks the port's range.
        static ValueRule address() {
            return value ->
                    unless(
                            ListenAddress.parse(value).isPresent(),
                            "Couldn't resolve \"" + value + "\"");
        }

        /// Accepts an address that other members can connect to, which excludes wildcards.
        static ValueRule reachableAddress() {
            return value ->
                    address()
                            .complaint(value)
                            .or(() ->
                                    ListenAddress.parse(value)
                                            .filter(ListenAddress::isWildcard)
                                            .map(wildcard ->
                                                    "Cluster address cannot be a wildcard address"));
        }

        /// Returns the rule that validates a placement scriptlet by compiling it and running its
        /// top level, which may take seconds.
        static ValueRule placementScriptlet() {
            return value -> {
                try {
                    return ScriptletThreads.call(
                            Duration.ofSeconds(30),
                            () -> {
                                PlacementScriptlet.compile(value).validate();
                                return Optional.empty();
                            });
                } catch (ScriptletException e) {
                    return Optional.of(e.describe());
                }
            };
        }

        private static OptionalLong number(String value) {
            try {
                return OptionalLong.of(Long.parseLong(value));
            } catch (NumberFormatException e) {
                return OptionalLong.empty();
            }
        }

        private static Optional<String> unless(boolean fine, String complaint) {
            return fine ? Optional.empty() : Optional.of(complaint);
        }
    }
}
