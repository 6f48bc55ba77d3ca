package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.base.Subnet;
import dev.pileus.database.Reader;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Validates and completes the keys of a bridge in fan mode. Refusals are [ApiException]s with
/// status 400, in the words of LXD where it has the same rule.
public final class FanKeys {
    public static final Map<String, String> DEFAULTS =
            Map.of(Fan.UNDERLAY, BridgeAddresses.AUTO, "ipv4.nat", "true");

    private static final Set<String> IPV4_KEYS =
            Set.of("ipv4.dhcp.expiry", "ipv4.firewall", "ipv4.nat", "ipv4.nat.order");

    /// The maximum length of a fan network's name, which leaves room for the suffix `-fan` in the
    /// name of its tunnel interface.
    private static final int LONGEST_NAME = 11;

    private static final int LARGEST_MTU = 1450;

    private FanKeys() {}

    public static ValueRule underlayRule() {
        return value ->
                value.equals(BridgeAddresses.AUTO)
                        ? Optional.empty()
                        : Fan.networkRule().complaint(value);
    }

    /// Rejects configuration keys of a bridge that are not allowed with its `bridge.mode`.
    public static void validate(LocalNetwork network) {
        var config = Options.present(network.config());
        if (!Fan.isFan(config)) {
            refuseIf(
                    config.keySet().stream().anyMatch(key -> key.startsWith("fan.")),
                    "FAN configuration may only be set when in 'fan' mode");
            return;
        }
        refuseIf(
                network.name().length() > LONGEST_NAME,
                "Network name too long to use with the FAN (must be 11 characters or less)");
        for (var key : config.keySet()) {
            refuseIf(
                    key.startsWith("ipv4.") && !IPV4_KEYS.contains(key),
                    "IPv4 configuration may not be set when in 'fan' mode");
            refuseIf(
                    key.startsWith("ipv6."),
                    "IPv6 configuration may not be set when in 'fan' mode");
        }
        refuseIf(
                config.containsKey("bridge.hwaddr"),
                "Cannot use static \"bridge.hwaddr\" MAC address in fan mode");
        refuseIf(
                network.number("bridge.mtu") > LARGEST_MTU, "Maximum MTU for a FAN bridge is 1450");
        refuseIf(
                network.setting("fan.type").equals("ipip"),
                "fan.type=ipip is not supported by this server; use vxlan");
        checkPlan(config);
    }

    private static void checkPlan(Map<String, String> config) {
        if (Fan.isNetwork(config.getOrDefault(Fan.UNDERLAY, ""))) {
            var _ = Fan.of(config);
        }
    }

    /// Returns the configuration with a `fan.underlay_subnet` of `auto`, or a missing one, resolved
    /// to the default gateway's subnet. A stored underlay is kept instead, so that repeating the
    /// setup on another member changes no addresses.
    static Map<String, String> complete(
            NetworkSetup setup, Map<String, String> present, Map<String, String> wanted) {
        var config = new TreeMap<>(wanted);
        var underlay = config.getOrDefault(Fan.UNDERLAY, "");
        if (Fan.isFan(config) && (underlay.isEmpty() || underlay.equals(BridgeAddresses.AUTO))) {
            var kept = present.get(Fan.UNDERLAY);
            config.put(Fan.UNDERLAY, kept == null ? detect(setup).toString() : kept);
            checkPlan(config);
        }
        return config;
    }

    private static Subnet detect(NetworkSetup setup) {
        var subnet = setup.driver(NetworkKind.BRIDGE).fan().orElseThrow().gatewaySubnet();
        refuseIf(
                !Fan.isUnderlaySize(subnet),
                "The auto-detected underlay (%s) is not a /16 or /24; set %s to one that contains all members"
                        .formatted(subnet, Fan.UNDERLAY));
        return subnet;
    }

    /// Rejects an overlay that overlaps that of another fan, since their routes would collide.
    ///
    /// @param present the network's stored keys; empty for a new network
    static void requireFreeOverlay(
            Reader reader, Map<String, String> present, Map<String, String> wanted) {
        var overlay = Fan.overlayOf(wanted);
        if (!Fan.isFan(wanted) || !Fan.isNetwork(overlay)) {
            return;
        }
        var fans =
                reader.select(
                        """
                        SELECT coalesce(overlay.value, '') AS overlay FROM networks_config mode
                        LEFT JOIN networks_config overlay
                            ON overlay.network_id = mode.network_id AND overlay.key = ?
                        WHERE mode.key = ? AND mode.value = 'fan'\
                        """,
                        Fan.OVERLAY,
                        Fan.MODE);
        for (var row : fans) {
            var other = Fan.overlayOf(Map.of(Fan.OVERLAY, row.text("overlay")));
            var isOwn = Fan.isFan(present) && other.equals(Fan.overlayOf(present));
            refuseIf(
                    !isOwn && Fan.network(other).overlaps(Fan.network(overlay)),
                    "Another fan uses the overlay %s; set %s to a different subnet"
                            .formatted(other, Fan.OVERLAY));
        }
    }

    private static void refuseIf(boolean wrong, String text) {
        if (wrong) {
            throw new ApiException(400, text);
        }
    }
}
