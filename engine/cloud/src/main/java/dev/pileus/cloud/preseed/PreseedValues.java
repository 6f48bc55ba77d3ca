package dev.pileus.cloud.preseed;

import dev.pileus.trust.Hosts;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the sizes, addresses and subnets of a preseed. Makes no DNS lookup.
final class PreseedValues {
    private static final String PREFIXES = "KMGTP";
    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,6})?) ?(?:B|([KMGTP])(I?B)?)?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(?:0|[1-9]\\d{0,2})(?:\\.(?!$)|$)){4}|[0-9a-fA-F]*:[0-9a-fA-F:.]+");
    private static final Pattern SUBNET = Pattern.compile("([^/]+)/(\\d{1,3})");

    private PreseedValues() {}

    /// Parses a size into bytes: `10GB` (powers of 1000), `10GiB` or `10G` (powers of 1024), or a
    /// bare number.
    static Optional<Long> size(String text) {
        var match = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!match.matches()) {
            return Optional.empty();
        }
        int power = match.group(2) == null ? 0 : PREFIXES.indexOf(match.group(2)) + 1;
        var unit = BigDecimal.valueOf("B".equals(match.group(3)) ? 1000 : 1024).pow(power);
        var bytes = new BigDecimal(match.group(1)).multiply(unit).toBigInteger();
        return bytes.bitLength() < Long.SIZE ? Optional.of(bytes.longValue()) : Optional.empty();
    }

    /// Returns a size in the largest unit in which [#size] reads it back exactly.
    static String sizeText(long bytes) {
        int power = Math.min(Long.numberOfTrailingZeros(bytes) / 10, PREFIXES.length());
        return (bytes >> (10 * power)) + (power == 0 ? "B" : "" + PREFIXES.charAt(power - 1));
    }

    static Optional<InetAddress> address(String text) {
        try {
            return ADDRESS.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /// Returns a subnet with its host bits cleared: `10.0.0.0/24` for `10.0.0.1/24`.
    static Optional<String> subnet(String text) {
        var match = SUBNET.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(match.group(2));
        return address(match.group(1))
                .map(InetAddress::getAddress)
                .filter(bytes -> prefix <= Byte.SIZE * bytes.length)
                .map(bytes -> network(bytes, prefix) + "/" + prefix);
    }

    /// Returns whether an IP address lies in a subnet.
    ///
    /// @param subnet as [#subnet] returns it
    static boolean contains(String subnet, String address) {
        return subnet(address + subnet.substring(subnet.indexOf('/')))
                .filter(subnet::equals)
                .isPresent();
    }

    private static String network(byte[] bytes, int prefix) {
        for (int bit = prefix; bit < Byte.SIZE * bytes.length; bit++) {
            bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
        }
        try {
            return Hosts.normalize(InetAddress.getByAddress(bytes).getHostAddress());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }
}
