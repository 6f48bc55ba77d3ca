package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The rules for keys that all types of networks share (contract 14).
public final class NetworkKeys {
    private static final Pattern MEMBER_SPECIFIC =
            Pattern.compile(
                    "bgp\\.ipv[46]\\.nexthop|bridge\\.external_interfaces|parent|tunnel\\.[^.]+\\.(interface|local)");

    /// Matches valid host interface names. Excludes those that the kernel refuses, and those that
    /// `ip` would read as options.
    private static final Pattern INTERFACE = Pattern.compile("\\w[\\w.@+-]{0,14}");

    /// The minimum MTU of IPv6, in bytes.
    private static final int LEAST_MTU = 1280;

    private static final int LARGEST_MTU = 65_535;

    private NetworkKeys() {}

    /// Returns the rule for an MTU in bytes.
    public static ValueRule mtu() {
        return value ->
                value.matches("\\d{1,5}")
                                && Integer.parseInt(value) >= LEAST_MTU
                                && Integer.parseInt(value) <= LARGEST_MTU
                        ? Optional.empty()
                        : Optional.of(
                                "not from %d to %d: %s".formatted(LEAST_MTU, LARGEST_MTU, value));
    }

    /// Returns the rule for the name of a host interface.
    public static ValueRule interfaceName() {
        return value ->
                INTERFACE.matcher(value).matches()
                        ? Optional.empty()
                        : Optional.of("invalid interface name: " + value);
    }

    static boolean isMemberSpecific(String key) {
        return MEMBER_SPECIFIC.matcher(key).matches();
    }

    /// Rejects the first unknown key or invalid value, and what the driver's own rules refuse.
    ///
    /// @throws ApiException 400
    public static void check(NetworkDriver driver, LocalNetwork network) {
        check(driver, network, Map.of());
    }

    /// Checks the keys that differ from the stored ones, so that a key which an earlier release has
    /// accepted blocks no other change.
    static void check(NetworkDriver driver, LocalNetwork network, Map<String, String> stored) {
        for (var entry : new TreeMap<>(network.config()).entrySet()) {
            var scope = "network_" + driver.type();
            if (entry.getValue().equals(stored.get(entry.getKey()))
                    || UnsupportedKeys.asksForNothing(scope, entry.getKey(), entry.getValue())) {
                continue;
            }
            var option = "network \"%s\" option \"%s\"".formatted(network.name(), entry.getKey());
            rule(driver.keys(), scope, network.name(), entry.getKey())
                    .require(entry.getValue(), "Invalid value for " + option + ": ");
        }
        driver.validate(network);
    }

    private static ValueRule rule(Options keys, String scope, String network, String key) {
        var text =
                keys.lacks(key) || UnsupportedKeys.has(scope, key)
                        ? "Network \"%s\": option \"%s\" is not supported by this server"
                        : "Invalid option for network \"%s\" option \"%s\"";
        return keys.rule(key)
                .orElseThrow(() -> new ApiException(400, text.formatted(network, key)));
    }
}
