package dev.pileus.runtime.network.bridge;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.base.CommaList;
import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.domain.options.Options;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Translates a network's configuration into the settings of its bridge.
final class BridgeSettings {
    /// The shortest prefix, in bits, for which dnsmasq assigns IPv6 addresses.
    private static final int SHORTEST_PREFIX = 64;

    private static final String NONE = "none";

    private final String name;
    private final Map<String, String> config;

    private BridgeSettings(LocalNetwork network) {
        name = network.name();
        config =
                Options.without(
                        network.config(),
                        key ->
                                key.startsWith("user.")
                                        || BridgeKeys.isIgnored(key, network.setting(key)));
    }

    /// Returns the bridge settings of a network.
    ///
    /// @throws ApiException 400 for ACLs or an unusable value
    static Bridge of(LocalNetwork network) {
        return new BridgeSettings(network).bridge();
    }

    /// Returns the further subnets that the host routes to a bridge, for the IP versions that it
    /// has.
    static List<Subnet> routes(LocalNetwork network, Bridge bridge) {
        var settings = new BridgeSettings(network);
        return CommaList.items(settings.text("ipv4.routes") + "," + settings.text("ipv6.routes"))
                .stream()
                .map(Subnet::of)
                .filter(subnet ->
                        subnet.isIpv4() ? bridge.ipv4().isPresent() : bridge.ipv6().isPresent())
                .distinct()
                .toList();
    }

    private Bridge bridge() {
        if (!text(BridgeKeys.ACLS).isEmpty()) {
            throw refused(
                    "option \"%s\" is not supported by this server: unset it", BridgeKeys.ACLS);
        }
        config.forEach((key, value) -> {
            if (!key.equals("raw.dnsmasq") && hasControl(value)) {
                throw refused("option \"%s\" has a control character", key);
            }
        });
        return new Bridge(
                name,
                number("bridge.mtu"),
                text("bridge.hwaddr"),
                CommaList.items(text("bridge.external_interfaces")),
                address("ipv4").map(this::ipv4),
                address("ipv6").map(this::ipv6),
                text("dns.mode").equals(NONE)
                        ? Optional.empty()
                        : Optional.of(
                                new Bridge.Names(
                                        config.getOrDefault("dns.domain", "incus"),
                                        !text("dns.mode").equals("dynamic"))),
                DhcpOptions.render(new LocalNetwork(name, config)) + text("raw.dnsmasq"));
    }

    private static boolean hasControl(String value) {
        return value.chars().anyMatch(Character::isISOControl);
    }

    private Bridge.Ipv4 ipv4(String address) {
        return new Bridge.Ipv4(
                address,
                flag("ipv4.nat", false),
                flag("ipv4.routing", true),
                flag("ipv4.dhcp", true) ? Optional.of(leases(address)) : Optional.empty());
    }

    private Bridge.Ipv6 ipv6(String address) {
        return new Bridge.Ipv6(
                address,
                flag("ipv6.nat", false),
                flag("ipv6.routing", true),
                flag("ipv6.dhcp", true),
                flag("ipv6.dhcp", true) && flag("ipv6.dhcp.stateful", false)
                        ? Optional.of(ipv6Leases(address))
                        : Optional.empty());
    }

    private Bridge.Leases ipv6Leases(String address) {
        if (Subnet.of(address).length() < SHORTEST_PREFIX) {
            throw refused("stateful DHCPv6 needs a prefix of 64 bits or more, unlike %s", address);
        }
        var chosen = CommaList.items(text("ipv6.dhcp.ranges")).stream().map(this::range).toList();
        return new Bridge.Leases(
                chosen.isEmpty() ? List.of(all(address)) : chosen,
                config.getOrDefault("ipv6.dhcp.expiry", "1h"),
                "");
    }

    private Bridge.Leases leases(String address) {
        var chosen = CommaList.items(text("ipv4.dhcp.ranges")).stream().map(this::range).toList();
        return new Bridge.Leases(
                chosen.isEmpty() ? List.of(all(address)) : chosen,
                config.getOrDefault("ipv4.dhcp.expiry", "1h"),
                text("ipv4.dhcp.gateway"));
    }

    private Bridge.Range range(String text) {
        var ends = text.split("-", -1);
        if (ends.length != 2) {
            throw refused("\"%s\" is no range of addresses", text);
        }
        return new Bridge.Range(ends[0].strip(), ends[1].strip());
    }

    private Bridge.Range all(String address) {
        return Subnet.of(address)
                .hosts()
                .map(hosts -> new Bridge.Range(hosts.first(), hosts.last()))
                .orElseThrow(() -> refused("%s has no room for instances", address));
    }

    private Optional<String> address(String family) {
        return Optional.ofNullable(config.get(family + ".address"))
                .filter(address -> !address.isEmpty() && !address.equals(NONE));
    }

    private String text(String key) {
        return config.getOrDefault(key, "");
    }

    private boolean flag(String key, boolean otherwise) {
        var text = text(key);
        return text.isEmpty() ? otherwise : Flags.isOn(text);
    }

    private int number(String key) {
        var text = text(key);
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    private ApiException refused(String why, String what) {
        return new ApiException(400, "Network \"%s\": %s".formatted(name, why.formatted(what)));
    }
}
