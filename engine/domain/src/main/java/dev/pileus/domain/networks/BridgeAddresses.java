package dev.pileus.domain.networks;

import dev.pileus.base.Subnet;
import dev.pileus.domain.options.ValueRule;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Validates and generates bridge addresses in CIDR notation.
public final class BridgeAddresses {
    static final String AUTO = "auto";

    private static final int ATTEMPTS = 100;
    private static final Set<String> WORDS = Set.of(AUTO, "none");

    private BridgeAddresses() {}

    /// An IP address family.
    public enum Family {
        IPV4("ipv4"),
        IPV6("ipv6");

        private final String prefix;

        /// Returns the address family's configuration key with this suffix, such as `ipv4.nat` for
        /// `nat`.
        String key(String suffix) {
            return prefix + "." + suffix;
        }

        /// Returns whether the value is an address of this family in CIDR notation.
        boolean isCidr(String value) {
            return Subnet.parsePadded(value)
                    .filter(one -> one.isIpv4() == (this == IPV4))
                    .isPresent();
        }

        Family(String prefix) {
            this.prefix = prefix;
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
