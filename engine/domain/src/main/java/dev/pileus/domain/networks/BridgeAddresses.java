package dev.pileus.domain.networks;

import dev.pileus.domain.options.ValueRule;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Validates and generates bridge addresses in CIDR notation.
final class BridgeAddresses {
    static final String AUTO = "auto";

    private static final int ATTEMPTS = 100;
    private static final Set<String> WORDS = Set.of(AUTO, "none");
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!/)|(?=/))){4}/(3[0-2]|[12]?\\d)");
    private static final Pattern IPV6 =
            Pattern.compile("(?=.*:)[0-9a-fA-F:]{2,39}/(12[0-8]|1[01]\\d|\\d?\\d)");

    private BridgeAddresses() {}

    /// An IP address family.
    enum Family {
        IPV4(BridgeAddresses.IPV4),
        IPV6(BridgeAddresses.IPV6);

        private final Pattern shape;

        Family(Pattern shape) {
            this.shape = shape;
        }
    }

    static ValueRule rule(Family family) {
        return value ->
                WORDS.contains(value) || (family.shape.matcher(value).matches() && isLiteral(value))
                        ? Optional.empty()
                        : Optional.of("invalid CIDR address: " + value);
    }

    private static boolean isLiteral(String cidr) {
        try {
            var _ = InetAddress.ofLiteral(cidr.substring(0, cidr.indexOf('/')));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Returns the range of an IPv4 subnet that is available to instances. The bridge's address is
    /// excluded if it is the first; otherwise the DHCP server skips it.
    ///
    /// @return empty if the subnet is too small
    static Optional<Bridge.Range> hosts(String cidr) {
        var parts = cidr.split("/", 2);
        var length = Integer.parseInt(parts[1]);
        var own = number(parts[0]);
        var size = 1L << (Integer.SIZE - length);
        var network = own & -size;
        var first = network + 1;
        var last = network + size - 2;
        if (own == first) {
            first++;
        }
        return first > last
                ? Optional.empty()
                : Optional.of(new Bridge.Range(text(first), text(last)));
    }

    private static long number(String address) {
        return Arrays.stream(address.split("\\.", -1))
                .mapToLong(Long::parseLong)
                .reduce(0, (sum, part) -> sum << Byte.SIZE | part);
    }

    private static String text(long address) {
        return IntStream.of(24, 16, 8, 0)
                .mapToObj(shift -> Long.toString(address >> shift & 0xff))
                .collect(Collectors.joining("."));
    }

    /// Returns a bridge address in a random private subnet that is not in `taken`.
    static String random(Family family, RandomGenerator random, Set<String> taken) {
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var address = random(family, random);
            if (!taken.contains(address)) {
                return address;
            }
        }
        throw new IllegalStateException("every network that was tried is taken");
    }

    private static String random(Family family, RandomGenerator random) {
        return switch (family) {
            case IPV4 -> "10.%d.%d.1/24".formatted(random.nextInt(256), random.nextInt(256));
            case IPV6 ->
                    "fd42:%x:%x:%x::1/64"
                            .formatted(
                                    random.nextInt(0x10000),
                                    random.nextInt(0x10000),
                                    random.nextInt(0x10000));
        };
    }
}
