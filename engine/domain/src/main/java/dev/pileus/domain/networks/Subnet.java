package dev.pileus.domain.networks;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/// The address of a bridge and the length of its prefix in bits, for IPv4 or IPv6.
public record Subnet(InetAddress own, int length) {
    /// Parses a valid address in CIDR notation.
    public static Subnet of(String cidr) {
        var parts = cidr.split("/", 2);
        return new Subnet(InetAddress.ofLiteral(parts[0]), Integer.parseInt(parts[1]));
    }

    /// Returns whether the address is a host address of the subnet, which excludes the subnet's
    /// first and last address.
    boolean hasHost(InetAddress address) {
        return address.getAddress().length == bytes()
                && number(address).compareTo(first()) >= 0
                && number(address).compareTo(last()) <= 0;
    }

    /// Returns the subnet's range of host addresses, without the bridge's own address if that is
    /// the first; empty if none is left.
    public Optional<AddressRange> hosts() {
        var first = first().equals(number(own)) ? first().add(BigInteger.ONE) : first();
        return first.compareTo(last()) > 0
                ? Optional.empty()
                : Optional.of(new AddressRange(text(first), text(last())));
    }

    private BigInteger first() {
        return base().add(BigInteger.ONE);
    }

    private BigInteger last() {
        return base().add(BigInteger.ONE.shiftLeft(hostBits())).subtract(BigInteger.TWO);
    }

    private BigInteger base() {
        return number(own).shiftRight(hostBits()).shiftLeft(hostBits());
    }

    private int hostBits() {
        return bytes() * Byte.SIZE - length;
    }

    private int bytes() {
        return own.getAddress().length;
    }

    private static BigInteger number(InetAddress address) {
        return new BigInteger(1, address.getAddress());
    }

    private String text(BigInteger number) {
        var address = new byte[bytes()];
        for (var i = 0; i < address.length; i++) {
            address[address.length - 1 - i] = number.shiftRight(i * Byte.SIZE).byteValue();
        }
        try {
            return InetAddress.getByAddress(address).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the length is that of another address", e);
        }
    }

    /// A range of IP addresses that includes both ends.
    public record AddressRange(String first, String last) {}
}
