package dev.pileus.cloud.discovery;

import dev.pileus.base.Subnet;
import dev.pileus.cloud.CloudException;
import java.math.BigInteger;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An interface of this computer that can carry mDNS, with one of its addresses.
public record LanInterface(String name, Subnet prefix) {
    private static final Logger LOG = LoggerFactory.getLogger(LanInterface.class);

    /// Returns the interfaces that are up and have multicast, each with one address. Prefers IPv4,
    /// and then the shortest prefix, which avoids floating addresses: those are usually a /32.
    /// Leaves out loopback, tunnels and link-local addresses.
    ///
    /// @param subnet the CIDR subnet in which the address has to lie; empty for any
    /// @throws CloudException if `subnet` is malformed
    public static List<LanInterface> usable(String subnet) {
        var wanted = Optional.of(subnet).filter(text -> !text.isEmpty()).map(LanInterface::parse);
        var found = new ArrayList<LanInterface>();
        try {
            for (var nic : NetworkInterface.networkInterfaces().toList()) {
                if (nic.isUp()
                        && nic.supportsMulticast()
                        && !nic.isLoopback()
                        && !nic.isPointToPoint()) {
                    prefix(nic, wanted)
                            .ifPresent(own -> found.add(new LanInterface(nic.getName(), own)));
                }
            }
        } catch (SocketException e) {
            LOG.warn("Cannot list the network interfaces: {}", e.toString());
        }
        found.sort(Comparator.comparing(LanInterface::name));
        return List.copyOf(found);
    }

    private static Optional<Subnet> prefix(NetworkInterface nic, Optional<Subnet> wanted) {
        return nic.getInterfaceAddresses().stream()
                .map(own -> new Subnet(own.getAddress(), own.getNetworkPrefixLength()))
                .filter(own -> !own.address().isLinkLocalAddress())
                .filter(own -> wanted.isEmpty() || wanted.get().contains(own.address()))
                .min(
                        Comparator.comparing((Subnet own) -> !own.isIpv4())
                                .thenComparingInt(Subnet::length)
                                .thenComparing(
                                        own -> new BigInteger(1, own.address().getAddress())));
    }

    private static Subnet parse(String text) {
        return Subnet.parse(text.strip())
                .orElseThrow(() -> CloudException.of("session.subnet.invalid", text));
    }

    /// Returns the name and the subnet, such as `eth0 (192.0.2.0/24)`.
    @Override
    public String toString() {
        return name + " (" + prefix + ")";
    }
}
