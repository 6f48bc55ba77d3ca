package dev.pileus.runtime.network.bridge;

import static dev.pileus.domain.options.ValueRule.anything;
import static dev.pileus.domain.options.ValueRule.bool;
import static dev.pileus.domain.options.ValueRule.oneOf;

import dev.pileus.base.internal.CommaList;
import dev.pileus.domain.networks.BridgeAddresses;
import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.FanKeys;
import dev.pileus.domain.networks.NetworkKeys;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.Optional;
import java.util.regex.Pattern;

/// The configuration keys of bridge networks, with their validation rules (contract 14).
final class BridgeKeys {
    private static final String ADDRESS =
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final String RANGE = ADDRESS + "\\s*-\\s*" + ADDRESS;

    static final Options ALL =
            Options.builder()
                    .keys(
                            anything(),
                            "bgp.ipv4.nexthop",
                            "bgp.ipv6.nexthop",
                            "dns.domain",
                            "dns.nameservers",
                            "dns.search",
                            "dns.zone.forward",
                            "dns.zone.reverse.ipv4",
                            "dns.zone.reverse.ipv6",
                            "ipv4.dhcp.routes",
                            "ipv4.nat.address",
                            "ipv4.ovn.ranges",
                            "ipv4.routes",
                            "ipv6.dhcp.expiry",
                            "ipv6.dhcp.ranges",
                            "ipv6.nat.address",
                            "ipv6.ovn.ranges",
                            "ipv6.routes",
                            "raw.dnsmasq",
                            "security.acls")
                    .keys(oneOf("native", "openvswitch"), "bridge.driver")
                    .keys(BridgeKeys::interfaces, "bridge.external_interfaces")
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
                    .keys(oneOf("before", "after"), "ipv4.nat.order", "ipv6.nat.order")
                    .keys(
                            oneOf("allow", "drop", "reject"),
                            "security.acls.default.egress.action",
                            "security.acls.default.ingress.action")
                    .family(
                            anything(),
                            "bgp\\.peers\\.[^.]+\\.(address|asn|password|holdtime)|bgp\\.ipv[46]\\.nexthop")
                    .family(
                            anything(),
                            "tunnel\\.[^.]+\\.(group|id|interface|local|port|protocol|remote|ttl)")
                    .userKeys()
                    .build();

    private BridgeKeys() {}

    private static ValueRule like(String pattern) {
        var shape = Pattern.compile(pattern);
        return value ->
                shape.matcher(value).matches()
                        ? Optional.empty()
                        : Optional.of("invalid value: " + value);
    }

    private static Optional<String> interfaces(String value) {
        return CommaList.items(value).stream()
                .flatMap(name -> NetworkKeys.interfaceName().complaint(name).stream())
                .findFirst();
    }
}
