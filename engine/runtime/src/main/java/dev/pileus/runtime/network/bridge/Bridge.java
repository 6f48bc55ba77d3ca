package dev.pileus.runtime.network.bridge;

import java.util.List;
import java.util.Optional;

/// The host settings of a managed network: a bridge to which instance interfaces are attached.
///
/// @param mtu in bytes; 0 for the kernel's default
/// @param hardwareAddress the MAC address; empty to let the kernel choose
/// @param ports the host interfaces attached to the bridge
/// @param names the DNS settings; empty if DNS is disabled
/// @param raw further lines for dnsmasq: the [DhcpOptions], then `raw.dnsmasq`
record Bridge(
        String name,
        int mtu,
        String hardwareAddress,
        List<String> ports,
        Optional<Ipv4> ipv4,
        Optional<Ipv6> ipv6,
        Optional<Names> names,
        String raw) {
    Bridge {
        ports = List.copyOf(ports);
    }

    /// The IPv4 settings of a bridge.
    ///
    /// @param address the bridge's address in CIDR notation
    /// @param nat whether outgoing traffic is translated to the host's address
    /// @param routing whether the host forwards the instances' traffic
    /// @param leases the DHCP settings; empty if DHCP is disabled
    record Ipv4(String address, boolean nat, boolean routing, Optional<Leases> leases) {}

    /// The IPv6 settings of a bridge.
    ///
    /// @param address the bridge's address in CIDR notation
    /// @param nat whether outgoing traffic is translated to the host's address
    /// @param routing whether the host forwards the instances' traffic
    /// @param dhcp whether DHCPv6 is answered; the prefix is advertised in any case
    /// @param leases the addresses that DHCPv6 assigns; empty if instances derive their addresses
    ///   from the prefix (SLAAC)
    record Ipv6(
            String address, boolean nat, boolean routing, boolean dhcp, Optional<Leases> leases) {}

    /// The DHCP settings of a bridge.
    ///
    /// @param time the lease time, such as `1h`
    /// @param gateway empty for the bridge itself
    record Leases(List<Range> ranges, String time, String gateway) {
        Leases {
            ranges = List.copyOf(ranges);
        }
    }

    /// An address range that includes both ends.
    record Range(String first, String last) {}

    /// The DNS settings of a bridge.
    ///
    /// @param domain the DNS domain of its instances
    /// @param reserved whether the cluster assigns the host names; otherwise instances choose their
    ///   own
    record Names(String domain, boolean reserved) {}

    /// Returns a copy without IPv6 settings, for a host that lacks IPv6.
    Bridge withoutIpv6() {
        return new Bridge(name, mtu, hardwareAddress, ports, ipv4, Optional.empty(), names, raw);
    }

    /// Returns whether the bridge needs dnsmasq: for DHCP, router advertisements or DNS.
    boolean serves() {
        return ipv6.isPresent()
                || ipv4.filter(one -> one.leases().isPresent() || names.isPresent()).isPresent();
    }

    /// Returns whether routing is disabled for IPv4 or IPv6.
    boolean isolates() {
        return ipv4.filter(one -> !one.routing()).isPresent()
                || ipv6.filter(one -> !one.routing()).isPresent();
    }

    /// Returns whether NAT is enabled for IPv4 or IPv6.
    boolean hasNat() {
        return ipv4.filter(Ipv4::nat).isPresent() || ipv6.filter(Ipv6::nat).isPresent();
    }
}
