package dev.pileus.cloud.plan;

import dev.pileus.cloud.HostReport;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An IPv4 or IPv6 subnet.
record LanSubnet(InetAddress address, int prefix) {
    private static final Pattern FORM = Pattern.compile("([^/]+)/(\\d{1,3})");

    /// Reads `ADDRESS/PREFIX`, in which the address may be a host's; empty for anything else.
    static Optional<LanSubnet> parse(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(parts.group(2));
        return literal(parts.group(1))
                .filter(address -> prefix <= bits(address))
                .map(address -> new LanSubnet(address, prefix));
    }

    /// Returns the subnet of the interface that has an address.
    static Optional<LanSubnet> around(String address, HostReport report) {
        var wanted = literal(address);
        return all(report).filter(one -> wanted.equals(Optional.of(one.address))).findFirst();
    }

    /// Returns a server's address in this subnet, the preferred one if it has several.
    Optional<String> addressOf(HostReport report, String preferred) {
        return Stream.concat(literal(preferred).stream(), all(report).map(LanSubnet::address))
                .filter(this::contains)
                .map(InetAddress::getHostAddress)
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
        var bytes = address.getAddress();
        for (int bit = prefix; bit < bits(address); bit++) {
            bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
        }
        try {
            return InetAddress.getByAddress(bytes).getHostAddress() + "/" + prefix;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An address has kept its length", e);
        }
    }

    private boolean contains(InetAddress other) {
        return bits(other) == bits(address)
                && new LanSubnet(other, prefix).toString().equals(toString());
    }

    private static Stream<LanSubnet> all(HostReport report) {
        return report.nics().stream()
                .flatMap(nic -> nic.addresses().stream())
                .flatMap(text -> parse(text).stream());
    }

    private static int bits(InetAddress address) {
        return address.getAddress().length * Byte.SIZE;
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }
}
