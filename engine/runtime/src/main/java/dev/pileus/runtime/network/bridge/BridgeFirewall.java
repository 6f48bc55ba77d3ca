package dev.pileus.runtime.network.bridge;

import java.util.function.Predicate;

/// Renders a bridge's own nftables table, which masquerades its traffic (NAT) or blocks forwarding.
final class BridgeFirewall {
    private static final String WITHOUT =
            "; or set ipv4.nat and ipv6.nat to false, ipv4.routing and ipv6.routing to true";

    private BridgeFirewall() {}

    static NftTable table(String network) {
        return new NftTable(network, "pileus_" + network, WITHOUT);
    }

    /// Returns the table's chains; empty if the bridge needs none.
    static String chains(Bridge bridge) {
        if (!bridge.hasNat() && !bridge.isolates()) {
            return "";
        }
        var rules = new StringBuilder();
        bridge.ipv4()
                .filter(Bridge.Ipv4::nat)
                .ifPresent(ipv4 -> rules.append(masquerade("ip", ipv4.address())));
        bridge.ipv6()
                .filter(Bridge.Ipv6::nat)
                .ifPresent(ipv6 -> rules.append(masquerade("ip6", ipv6.address())));
        var barriers = new StringBuilder();
        if (bridge.ipv4().filter(Predicate.not(Bridge.Ipv4::routing)).isPresent()) {
            barriers.append(barrier("ipv4", bridge.name()));
        }
        if (bridge.ipv6().filter(Predicate.not(Bridge.Ipv6::routing)).isPresent()) {
            barriers.append(barrier("ipv6", bridge.name()));
        }
        return """
          chain out {
            type nat hook postrouting priority srcnat; policy accept;
        %s  }
          chain through {
            type filter hook forward priority filter; policy accept;
        %s  }
        """
                .formatted(rules, barriers);
    }

    /// Returns rules that drop packets forwarded between the bridge and other interfaces.
    private static String barrier(String family, String network) {
        return """
            meta nfproto %1$s iifname "%2$s" oifname != "%2$s" drop
            meta nfproto %1$s oifname "%2$s" iifname != "%2$s" drop
        """
                .formatted(family, network);
    }

    /// Returns the masquerade rule; nftables derives the subnet from the bridge's CIDR address.
    private static String masquerade(String family, String address) {
        return "    %1$s saddr %2$s %1$s daddr != %2$s masquerade\n".formatted(family, address);
    }
}
