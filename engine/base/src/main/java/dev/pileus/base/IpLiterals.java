package dev.pileus.base;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses and formats IP addresses as the API spells them.
public final class IpLiterals {
    /// Matches the IP literals that are accepted. Excludes abbreviated IPv4 addresses, IPv4 octets
    /// with leading zeros and IPv6 zones, which Java would also parse.
    private static final Pattern LITERAL =
            Pattern.compile(
                    "((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})|[0-9a-fA-F]*:[0-9a-fA-F:.]+");

    /// Two or more groups of an IPv6 address that are zero, with the colons around them.
    private static final Pattern ZEROS = Pattern.compile("(?:^|:)0(?::0)+(?:$|:)");

    private IpLiterals() {}

    /// Parses an IPv4 or IPv6 literal; empty if the text is not a valid one.
    public static Optional<InetAddress> parse(String text) {
        try {
            return LITERAL.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Formats an address in its short form; Java prints IPv6 with all zero groups and a zone
    /// suffix.
    public static String text(InetAddress address) {
        var text = address.getHostAddress().split("%", 2)[0];
        return ZEROS.matcher(text)
                .results()
                .max(
                        Comparator.comparingLong(
                                zeros -> zeros.group().chars().filter(c -> c == '0').count()))
                .map(zeros -> text.substring(0, zeros.start()) + "::" + text.substring(zeros.end()))
                .orElse(text);
    }

    /// Returns the short form of an address, and any other text unchanged.
    public static String normalized(String text) {
        return parse(text).map(IpLiterals::text).orElse(text);
    }
}
