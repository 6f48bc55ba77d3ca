package dev.pileus.runtime.network.bridge;

import static dev.pileus.domain.options.ValueRule.anything;
import static dev.pileus.domain.options.ValueRule.bool;
import static dev.pileus.domain.options.ValueRule.oneOf;

import dev.pileus.base.CommaList;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.BridgeAddresses;
import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.FanKeys;
import dev.pileus.domain.networks.NetworkKeys;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The configuration keys of bridge networks, with their validation rules (contract 14).
final class BridgeKeys {
    private static final String ADDRESS =
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final String RANGE = ADDRESS + "\\s*-\\s*" + ADDRESS;

    private static final String DOMAIN = "(?=.{1,253}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?";

    private static final ValueRule PORT =
            NetworkKeys.interfaceName()
                    .lacking(
                            "[^/]+/[^/]+/\\d+",
                            "the name of a VLAN interface that you have created on the host");

    /// The keys for which earlier releases stored values that they could not apply.
    private static final Set<String> ONCE_UNCHECKED =
            Set.of(
                    "bridge.driver",
                    "dns.nameservers",
                    "dns.search",
                    "ipv4.dhcp.routes",
                    "ipv4.routes",
                    "ipv6.routes");

    /// An unsupported key that is never ignored, since the traffic would then pass unfiltered.
    static final String ACLS = "security.acls";

    static final Options ALL =
            Options.builder()
                    .keys(
                            anything(),
                            "bgp.ipv4.nexthop",
                            "bgp.ipv6.nexthop",
                            "dns.domain",
                            "ipv4.ovn.ranges",
                            "ipv6.dhcp.expiry",
                            "ipv6.dhcp.ranges",
                            "ipv6.ovn.ranges",
                            "raw.dnsmasq")
                    .keys(oneOf("native").lacking("openvswitch", "native"), "bridge.driver")
                    .keys(listOf(BridgeKeys::address), "dns.nameservers")
                    .keys(listOf(like(DOMAIN)), "dns.search")
                    .keys(BridgeKeys::dhcpRoutes, "ipv4.dhcp.routes")
                    .keys(listOf(network(4)), "ipv4.routes")
                    .keys(listOf(network(6)), "ipv6.routes")
                    .keys(listOf(PORT), "bridge.external_interfaces")
                    .keys(NetworkKeys.mtu(), "bridge.mtu")
                    .keys(oneOf("standard", "fan"), Fan.MODE)
                    .keys(FanKeys.underlayRule(), Fan.UNDERLAY)
                    .keys(Fan.networkRule(), Fan.OVERLAY)
                    .keys(oneOf("vxlan", "ipip"), "fan.type")
                    .keys(
                            like("(?!00(:00){5})[0-9a-fA-F][02468aceACE](:[0-9a-fA-F]{2}){5}"),
                            "bridge.hwaddr")
                    .keys(like("\\d{1,6}[smhdw]?|infinite"), "ipv4.dhcp.expiry")
                    .keys(like(ADDRESS), "ipv4.dhcp.gateway")
                    .keys(like(RANGE + "(\\s*,\\s*" + RANGE + ")*"), "ipv4.dhcp.ranges")
                    .keys(oneOf("none", "managed", "dynamic"), "dns.mode")
                    .keys(BridgeAddresses.rule(BridgeAddresses.Family.IPV4), "ipv4.address")
                    .keys(BridgeAddresses.rule(BridgeAddresses.Family.IPV6), "ipv6.address")
                    .keys(
                            bool(),
                            "ipv4.dhcp",
                            "ipv4.firewall",
                            "ipv4.nat",
                            "ipv4.routing",
                            "ipv6.dhcp",
                            "ipv6.dhcp.stateful",
                            "ipv6.firewall",
                            "ipv6.nat",
                            "ipv6.routing",
                            "security.acls.default.egress.logged",
                            "security.acls.default.ingress.logged")
                    .keys(
                            oneOf("allow", "drop", "reject"),
                            "security.acls.default.egress.action",
                            "security.acls.default.ingress.action")
                    .userKeys()
                    .build();

    private BridgeKeys() {}

    /// Returns whether a bridge is set up without a stored key that cannot take effect.
    static boolean isIgnored(String key, String value) {
        var rule =
                ONCE_UNCHECKED.contains(key)
                        ? ALL.rule(key)
                        : UnsupportedKeys.rule("network_bridge", key);
        return !key.equals(ACLS) && rule.flatMap(found -> found.complaint(value)).isPresent();
    }

    private static ValueRule like(String pattern) {
        var shape = Pattern.compile(pattern);
        return value ->
                shape.matcher(value).matches()
                        ? Optional.empty()
                        : Optional.of("invalid value: " + value);
    }

    private static ValueRule listOf(ValueRule rule) {
        return value ->
                CommaList.items(value).stream()
                        .flatMap(item -> rule.complaint(item).stream())
                        .findFirst();
    }

    private static Optional<String> address(String value) {
        return IpLiterals.parse(value).isPresent()
                ? Optional.empty()
                : Optional.of("Not an IP address \"%s\"".formatted(value));
    }

    /// Returns the rule for a subnet without host bits.
    private static ValueRule network(int ipVersion) {
        return value -> {
            var network =
                    Subnet.parse(value)
                            .filter(subnet -> subnet.isIpv4() == (ipVersion == 4))
                            .filter(subnet -> subnet.equals(subnet.network()));
            return network.isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "Not an IPv%d network address \"%s\"".formatted(ipVersion, value));
        };
    }

    /// Accepts a list in which subnets alternate with their gateways.
    private static Optional<String> dhcpRoutes(String value) {
        var items = CommaList.items(value);
        for (var i = 0; i < items.size(); i++) {
            var rule = i % 2 == 0 ? network(4) : like(ADDRESS);
            var complaint = rule.complaint(items.get(i));
            if (complaint.isPresent()) {
                return complaint;
            }
        }
        return items.size() % 2 == 0
                ? Optional.empty()
                : Optional.of("missing gateway for route " + items.getLast());
    }
}
