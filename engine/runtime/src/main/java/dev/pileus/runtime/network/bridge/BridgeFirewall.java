package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.network.HostCommand;
import java.util.function.Predicate;

/// Maintains a bridge's own nftables table, which masquerades its traffic (NAT) or blocks
/// forwarding.
final class BridgeFirewall {
    private static final String WITHOUT =
            "; or set ipv4.nat and ipv6.nat to false, ipv4.routing and ipv6.routing to true";

    private final String network;
    private final NftTable table;

    BridgeFirewall(String network) {
        this.network = network;
        this.table = new NftTable(HostCommand.network(network), "pileus_" + network, WITHOUT);
    }

    void set(Bridge bridge) {
        if (!bridge.hasNat() && !bridge.isolates()) {
            clear();
            return;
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
            barriers.append(barrier("ipv4"));
        }
        if (bridge.ipv6().filter(Predicate.not(Bridge.Ipv6::routing)).isPresent()) {
            barriers.append(barrier("ipv6"));
        }
        table.replace(
                """
                  chain out {
                    type nat hook postrouting priority srcnat; policy accept;
                %s  }
                  chain through {
                    type filter hook forward priority filter; policy accept;
                %s  }
                """
                        .formatted(rules, barriers));
    }

    /// Returns rules that drop packets forwarded between the bridge and other interfaces.
    private String barrier(String family) {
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

    void clear() {
        table.delete();
    }
}
