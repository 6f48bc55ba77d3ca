package dev.pileus.domain.networks;

import dev.pileus.domain.options.ValueRule;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Validates and generates bridge addresses in CIDR notation.
public final class BridgeAddresses {
    static final String AUTO = "auto";

    private static final int ATTEMPTS = 100;
    private static final Set<String> WORDS = Set.of(AUTO, "none");
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!/)|(?=/))){4}/(3[0-2]|[12]?\\d)");
    private static final Pattern IPV6 =
            Pattern.compile("(?=.*:)[0-9a-fA-F:]{2,39}/(12[0-8]|1[01]\\d|\\d?\\d)");

    private BridgeAddresses() {}

    /// An IP address family.
    public enum Family {
        IPV4("ipv4", BridgeAddresses.IPV4),
        IPV6("ipv6", BridgeAddresses.IPV6);

        private final String prefix;
        private final Pattern shape;

        /// Returns the address family's configuration key with this suffix, such as `ipv4.nat` for
        /// `nat`.
        String key(String suffix) {
            return prefix + "." + suffix;
        }

        /// Returns whether the value is an address of this family in CIDR notation.
        boolean isCidr(String value) {
            return shape.matcher(value).matches() && isLiteral(value);
        }

        Family(String prefix, Pattern shape) {
            this.prefix = prefix;
            this.shape = shape;
        }
    }

    /// Returns the validation rule for `ipv4.address` or `ipv6.address` of a bridge: CIDR notation,
    /// `auto` or `none`.
    public static ValueRule rule(Family family) {
        return value ->
                WORDS.contains(value) || family.isCidr(value)
                        ? Optional.empty()
                        : Optional.of("invalid CIDR address: " + value);
    }

    private static boolean isLiteral(String cidr) {
        try {
            var address = InetAddress.ofLiteral(cidr.substring(0, cidr.indexOf('/')));
            // Rejects IPv4-mapped IPv6 addresses, which Java parses as IPv4.
            return cidr.contains(":") == address instanceof Inet6Address;
        } catch (IllegalArgumentException e) {
            return false;
        }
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
