package dev.pileus.domain.networks;

import dev.pileus.base.Subnet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Connects this member's bridges in fan mode to those of the other members. Thread-safe.
public interface FanDriver {
    /// Returns the IPv4 subnet of the host interface that leads to the default gateway.
    ///
    /// @throws dev.pileus.api.ApiException 400 if there is not exactly one such subnet
    Subnet gatewaySubnet();

    /// Returns the address in the underlay that the network's tunnel uses; empty if it is down.
    Optional<String> address(String network);

    /// Returns whether [NetworkDriver#bringUp] has work to do, because the tunnel is missing or the
    /// host's address or MTU in the underlay has changed.
    boolean isOutdated(LocalNetwork network);

    /// Replaces the members that a network exchanges packets with. Does nothing if it is down.
    void connect(LocalNetwork network, FanPeers peers);

    /// The other cluster members on a fan network, to which this member's bridge is connected.
    ///
    /// @param addresses their addresses in the underlay
    /// @param names the addresses of their instances, by host name without a domain
    record FanPeers(Set<String> addresses, Map<String, String> names) {
        public FanPeers {
            addresses = Set.copyOf(addresses);
            names = Map.copyOf(names);
        }
    }
}
