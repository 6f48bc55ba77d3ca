package dev.pileus.base;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/// An IPv4 or IPv6 address, which may be a host's, and the length of its prefix in bits.
///
/// Does not use the library IPAddress, nor does [IpLiterals]: its first call costs a command 0.14 s
/// more, and it accepts texts that are refused here, so that the checks would have to stay.
public record Subnet(InetAddress address, int length) {
    private static final Pattern CIDR = Pattern.compile("([^/]+)/(\\d{1,3})");

    /// Parses the CIDR notation; empty for any other text, and for an IPv4-mapped IPv6 address.
    public static Optional<Subnet> parse(String text) {
        var match = CIDR.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        return IpLiterals.parse(match.group(1))
                .map(address -> new Subnet(address, Integer.parseInt(match.group(2))))
                .filter(subnet -> subnet.hostBits() >= 0 && subnet.isIpv4() != text.contains(":"));
    }

    /// Works as [#parse], but accepts octets such as `01`, which stored bridge addresses may have.
    /// Still refuses `010`, which other programs read as octal.
    public static Optional<Subnet> parsePadded(String text) {
        return parse(text.replaceAll("\\b0(?=\\d[./])", ""));
    }

    /// Parses a CIDR notation that has been validated.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static Subnet of(String cidr) {
        return parsePadded(cidr)
                .orElseThrow(() -> new IllegalArgumentException("Not a subnet: " + cidr));
    }

    public boolean isIpv4() {
        return address instanceof Inet4Address;
    }

    public int hostBits() {
        return bytes() * Byte.SIZE - length;
    }

    /// Returns this subnet with the host bits of its address cleared.
    public Subnet network() {
        return new Subnet(at(BigInteger.ZERO), length);
    }

    public boolean contains(InetAddress other) {
        return other.getAddress().length == bytes()
                && number(other).xor(number(address)).bitLength() <= hostBits();
    }

    /// Returns whether a text is an IP address in this subnet.
    public boolean contains(String literal) {
        return IpLiterals.parse(literal).filter(this::contains).isPresent();
    }

    public boolean overlaps(Subnet other) {
        return contains(other.address) || other.contains(address);
    }

    /// Returns whether an address lies in the subnet, and is neither its first nor its last.
    public boolean hasHost(InetAddress other) {
        return offsetOf(other).signum() > 0
                && offsetOf(other).compareTo(lastHost()) <= 0
                && contains(other);
    }

    /// Returns the range of host addresses, without [#address] if that is the first; empty if none
    /// is left.
    public Optional<AddressRange> hosts() {
        var first = offsetOf(address).equals(BigInteger.ONE) ? BigInteger.TWO : BigInteger.ONE;
        return first.compareTo(lastHost()) > 0
                ? Optional.empty()
                : Optional.of(
                        new AddressRange(
                                at(first).getHostAddress(), at(lastHost()).getHostAddress()));
    }

    /// Returns the distance of an address from the subnet's lowest one.
    public BigInteger offsetOf(InetAddress other) {
        return number(other).subtract(base());
    }

    /// Returns the address at a distance from the subnet's lowest one, in its short form.
    public String addressAt(long offset) {
        return IpLiterals.text(at(BigInteger.valueOf(offset)));
    }

    /// Returns the CIDR notation without host bits, such as `192.0.2.0/24`.
    @Override
    public String toString() {
        return addressAt(0) + "/" + length;
    }

    private BigInteger lastHost() {
        return BigInteger.ONE.shiftLeft(hostBits()).subtract(BigInteger.TWO);
    }

    private BigInteger base() {
        return number(address).shiftRight(hostBits()).shiftLeft(hostBits());
    }

    private int bytes() {
        return address.getAddress().length;
    }

    private static BigInteger number(InetAddress address) {
        return new BigInteger(1, address.getAddress());
    }

    private InetAddress at(BigInteger offset) {
        var number = base().add(offset);
        var bytes = new byte[bytes()];
        for (var i = 0; i < bytes.length; i++) {
            bytes[bytes.length - 1 - i] = number.shiftRight(i * Byte.SIZE).byteValue();
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An address has 4 or 16 bytes", e);
        }
    }

    /// A range of IP addresses that includes both ends.
    public record AddressRange(String first, String last) {}
}
