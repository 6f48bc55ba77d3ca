package dev.pileus.runtime.network.bridge;

import dev.pileus.api.Flags;
import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.LocalNetwork;
import java.util.Set;
import java.util.TreeSet;

/// Renders the nftables table of a fan, which admits only members to the tunnel and masquerades the
/// traffic that leaves the overlay.
final class FanFirewall {
    private FanFirewall() {}

    /// Returns the nftables chains of a fan. The forward chain keeps instances from sending tunnel
    /// packets, to which NAT would give a member's address. The rules match the fan's VNI, so other
    /// VXLANs on the same port are unaffected.
    ///
    /// @param own this member's address in the underlay
    static String chains(LocalNetwork network, String own, Set<String> peers) {
        var fan = Fan.of(network.config());
        var members = new TreeSet<>(peers);
        members.add(own);
        var tunnel = "udp dport %s @th,96,24 %s".formatted(FanTunnel.PORT, fan.vni());
        var nat =
                Flags.isOn(network.setting("ipv4.nat"))
                        ? "ip saddr %s ip daddr != %s masquerade"
                                .formatted(fan.subnet(own), fan.overlay())
                        : "";
        return """
          chain in {
            type filter hook input priority filter; policy accept;
            %1$s ip saddr != { %2$s } drop
          }
          chain through {
            type filter hook forward priority filter; policy accept;
            %1$s ip daddr { %2$s } drop
          }
          chain out {
            type nat hook postrouting priority srcnat; policy accept;
            %3$s
          }
        """
                .formatted(tunnel, String.join(", ", members), nat);
    }

    static NftTable table(String network) {
        return new NftTable(network, "pileusfan_" + network, "");
    }
}
