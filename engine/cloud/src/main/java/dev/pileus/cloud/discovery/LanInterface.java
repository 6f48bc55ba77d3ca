package dev.pileus.cloud.discovery;

import dev.pileus.cloud.CloudException;
import dev.pileus.trust.Hosts;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An interface of this computer that can carry mDNS, with one of its addresses.
public record LanInterface(String name, Prefix prefix) {
    private static final Logger LOG = LoggerFactory.getLogger(LanInterface.class);

    /// Returns the interfaces that are up and have multicast, each with one address. Prefers IPv4,
    /// and then the shortest prefix, which avoids floating addresses: those are usually a /32.
    /// Leaves out loopback, tunnels and link-local addresses.
    ///
    /// @param subnet the CIDR subnet in which the address has to lie; empty for any
    /// @throws CloudException if `subnet` is malformed
    public static List<LanInterface> usable(String subnet) {
        var wanted = Optional.of(subnet).filter(text -> !text.isEmpty()).map(Prefix::parse);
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

    private static Optional<Prefix> prefix(NetworkInterface nic, Optional<Prefix> wanted) {
        return nic.getInterfaceAddresses().stream()
                .map(own -> new Prefix(own.getAddress(), own.getNetworkPrefixLength()))
                .filter(own -> !own.address().isLinkLocalAddress())
                .filter(own -> wanted.isEmpty() || wanted.get().contains(own.address()))
                .min(
                        Comparator.comparing(
                                        (Prefix own) -> !(own.address() instanceof Inet4Address))
                                .thenComparingInt(Prefix::length)
                                .thenComparing(
                                        own -> new BigInteger(1, own.address().getAddress())));
    }

    /// Returns an address in its shortest form, without a zone.
    public static String text(InetAddress address) {
        return Hosts.normalize(address.getHostAddress().replaceFirst("%.*", ""));
    }

    /// Returns the name and the subnet, such as `eth0 (192.0.2.0/24)`.
    @Override
    public String toString() {
        return name + " (" + prefix + ")";
    }

    /// An address and the length of its subnet's prefix, in bits.
    public record Prefix(InetAddress address, int length) {
        /// Parses the CIDR notation.
        ///
        /// @throws CloudException if the text has another form
        public static Prefix parse(String text) {
            var parts = text.strip().split("/", -1);
            try {
                if (parts.length == 2 && Hosts.isAddress(parts[0])) {
                    var prefix =
                            new Prefix(InetAddress.ofLiteral(parts[0]), Integer.parseInt(parts[1]));
                    if (prefix.length >= 0 && prefix.hostBits() >= 0) {
                        return prefix;
                    }
                }
            } catch (IllegalArgumentException e) {
                LOG.debug("No subnet: {}", text, e);
            }
            throw CloudException.of("session.subnet.invalid", text);
        }

        public boolean contains(InetAddress other) {
            return other.getAddress().length == address.getAddress().length
                    && network(other).equals(network(address));
        }

        private int hostBits() {
            return address.getAddress().length * Byte.SIZE - length;
        }

        private InetAddress network(InetAddress member) {
            var bytes = member.getAddress();
            for (int bit = length; bit < bytes.length * Byte.SIZE; bit++) {
                bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
            }
            try {
                return InetAddress.getByAddress(bytes);
            } catch (UnknownHostException e) {
                throw new IllegalStateException("The length is that of an address", e);
            }
        }

        /// Returns the subnet in CIDR notation.
        @Override
        public String toString() {
            return text(network(address)) + "/" + length;
        }
    }
}
