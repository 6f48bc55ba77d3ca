package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// The keys that `ceph` and `cephfs` pools have in common.
public final class SharedKeys {
    /// A random ID of the pool, by which all members recognize its storage in Ceph as theirs.
    public static final String ID = "volatile.pool.id";

    public static final String SOURCE = "source";
    private static final String INITIAL_SOURCE = "volatile.initial_source";

    private SharedKeys() {}

    /// Returns a builder with the config keys common to `ceph` and `cephfs` pools, to which a
    /// driver adds its own.
    ///
    /// @param location the rule for `source`
    public static Options.Builder options(String driver, ValueRule location) {
        return Options.builder()
                .keys(location, SOURCE, INITIAL_SOURCE)
                .keys(CephClient.NAME, ID, driver + ".cluster_name", driver + ".user.name")
                .userKeys();
    }

    /// Returns a new pool's config with a random pool ID and the default Ceph cluster and user. The
    /// cluster-wide key `locationKey` (`ceph.osd.pool_name` or `cephfs.path`) defaults to the value
    /// of `source`.
    public static Map<String, String> complete(
            String driver, String locationKey, Map<String, String> config) {
        var keys = new TreeMap<>(Options.present(config));
        keys.put(ID, UUID.randomUUID().toString());
        keys.putIfAbsent(driver + ".cluster_name", "ceph");
        keys.putIfAbsent(driver + ".user.name", "admin");
        if (keys.containsKey(SOURCE)) {
            keys.putIfAbsent(locationKey, keys.get(SOURCE));
        }
        requireAgreement(locationKey, keys);
        return keys;
    }

    /// Returns a pool's member-specific keys; 400 if the member's `source` differs from the
    /// cluster-wide key `locationKey`.
    public static Map<String, String> ofMember(String locationKey, Map<String, String> config) {
        requireAgreement(locationKey, config);
        return Options.present(
                Map.of(
                        SOURCE,
                        required(config, locationKey),
                        INITIAL_SOURCE,
                        config.getOrDefault(SOURCE, "")));
    }

    private static void requireAgreement(String locationKey, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        if (!source.isEmpty() && !source.equals(required(config, locationKey))) {
            throw new ApiException(
                    400,
                    "The \"source\" and \"%s\" of the pool must not differ".formatted(locationKey));
        }
    }

    /// Returns the value of a key; 400 if it is not set.
    public static String required(Map<String, String> config, String key) {
        var value = config.getOrDefault(key, "");
        if (value.isEmpty()) {
            throw new ApiException(400, "Missing required key \"%s\"".formatted(key));
        }
        return value;
    }

    /// Returns the value of a boolean key.
    public static boolean flag(Map<String, String> config, String key, boolean initial) {
        var value = config.getOrDefault(key, "");
        return value.isEmpty()
                ? initial
                : Set.of("true", "1", "yes", "on").contains(value.toLowerCase(Locale.ROOT));
    }
}
