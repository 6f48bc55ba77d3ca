package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.discovery.LanInterface;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/// A subnet of a set-up, and the addresses that the servers have in it.
record LanSubnet(InetAddress address, int prefix) {
    /// Reads `ADDRESS/PREFIX`, in which the address may be a host's; empty for anything else.
    static Optional<LanSubnet> parse(String text) {
        try {
            var parsed = LanInterface.Prefix.parse(text);
            return Optional.of(new LanSubnet(parsed.address(), parsed.length()));
        } catch (CloudException malformed) {
            return Optional.empty();
        }
    }

    /// Returns the subnet of the reported interface that has the given address.
    static Optional<LanSubnet> around(String address, HostReport report) {
        var wanted = literal(address);
        return all(report).filter(one -> wanted.equals(Optional.of(one.address))).findFirst();
    }

    /// Returns a server's address in this subnet, the preferred one if it has several.
    Optional<String> addressOf(HostReport report, String preferred) {
        return Stream.concat(literal(preferred).stream(), all(report).map(LanSubnet::address))
                .filter(cidr()::contains)
                .map(LanInterface::text)
                .findFirst();
    }

    boolean isFanUnderlay() {
        return address instanceof Inet4Address && (prefix == 16 || prefix == 24);
    }

    LanSubnet withPrefix(int other) {
        return new LanSubnet(address, other);
    }

    /// Returns the subnet without the host's bits, such as `192.0.2.0/24`.
    @Override
    public String toString() {
        return cidr().toString();
    }

    private LanInterface.Prefix cidr() {
        return new LanInterface.Prefix(address, prefix);
    }

    private static Stream<LanSubnet> all(HostReport report) {
        return report.nics().stream()
                .flatMap(nic -> nic.addresses().stream())
                .flatMap(text -> parse(text).stream());
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }
}
