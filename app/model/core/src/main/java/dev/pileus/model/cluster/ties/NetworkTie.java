package dev.pileus.model.cluster.ties;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What each key of a network means for an instance that changes the member. A `*` stands for a
/// name of the administrator's choice.
public enum NetworkTie {
    /// Joins the members' bridges, so that their instances still reach each other.
    JOINS_MEMBERS(
            """
            bridge.external_interfaces fan.overlay_subnet fan.underlay_subnet fan.type
            tunnel.*.group tunnel.*.id tunnel.*.interface tunnel.*.local tunnel.*.port
            tunnel.*.protocol tunnel.*.remote tunnel.*.ttl
            """),
    /// Lets the target announce the external routes of a NIC.
    ANNOUNCES_ROUTES(
            """
            bgp.peers.*.address bgp.peers.*.asn bgp.peers.*.holdtime bgp.peers.*.interface
            bgp.peers.*.password
            """),
    /// Differs between members. The network's status on the target tells whether it works there.
    PER_MEMBER("parent acceleration.parent bgp.ipv4.nexthop bgp.ipv6.nexthop"),
    /// Has the same value and effect on every member.
    HARMLESS(
            """
            bgp.ipv4.instances bgp.ipv6.instances bridge.driver bridge.hwaddr bridge.mode bridge.mtu
            bridge.multicast_relay bridge.multicast_snooping dns.domain dns.include_hosts dns.mode
            dns.nameservers dns.search ipv6.ra
            dns.zone.forward dns.zone.reverse.ipv4 dns.zone.reverse.ipv6 gvrp mtu network
            ipv4.address ipv4.dhcp ipv4.dhcp.expiry ipv4.dhcp.gateway ipv4.dhcp.ranges
            ipv4.dhcp.routes ipv4.firewall ipv4.gateway ipv4.gateway.hwaddr ipv4.l3only ipv4.nat
            ipv4.nat.address ipv4.nat.order ipv4.ovn.ranges ipv4.routes ipv4.routes.anycast
            ipv4.routing ipv6.address ipv6.dhcp ipv6.dhcp.expiry ipv6.dhcp.ranges ipv6.dhcp.stateful
            ipv6.firewall ipv6.gateway ipv6.gateway.hwaddr ipv6.l3only ipv6.nat ipv6.nat.address
            ipv6.nat.order ipv6.ovn.ranges ipv6.routes ipv6.routes.anycast ipv6.routing
            ovn.ingress_mode raw.dnsmasq security.acls security.acls.default.egress.action
            security.acls.default.egress.logged security.acls.default.ingress.action
            security.acls.default.ingress.logged user.* vlan vlan.tagged
            """);

    private final Pattern keys;

    NetworkTie(String keys) {
        this.keys =
                Pattern.compile(
                        keys.strip()
                                .replace(".", "\\.")
                                .replace("*", ".+")
                                .replaceAll("\\s+", "|"));
    }

    /// Returns the decision for a key; empty for one that this version does not know.
    public static Optional<NetworkTie> of(String key) {
        return Stream.of(values()).filter(one -> one.keys.matcher(key).matches()).findFirst();
    }

    /// Returns whether a network's configuration has one of these keys.
    public boolean isSetIn(Map<String, String> config) {
        return config.keySet().stream().anyMatch(keys.asMatchPredicate());
    }
}
