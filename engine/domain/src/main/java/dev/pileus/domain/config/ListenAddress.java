package dev.pileus.domain.config;

import dev.pileus.trust.HostNames;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Where to listen: a host name or an IP address, and a port.
///
/// @param host in the spelling of [HostNames], without brackets; empty for all interfaces
/// @param port as it was written; validated only when the address is bound
public record ListenAddress(String host, String port) {
    static final String DEFAULT_PORT = "8443";

    private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "::");
    private static final Pattern NAME_OR_IPV4 = Pattern.compile("[A-Za-z0-9._-]*");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:.]*(%[A-Za-z0-9._-]+)?");
    private static final Pattern PORT = Pattern.compile("[A-Za-z0-9-]+");

    public ListenAddress {
        host = spelling(host);
    }

    /// Normalizes a host, but keeps one that has no normal form, such as `127.1`, since earlier
    /// releases stored those.
    private static String spelling(String host) {
        try {
            return HostNames.normalize(host);
        } catch (IllegalArgumentException e) {
            return host;
        }
    }

    /// Returns the canonical `host:port` form of an address, or the text itself if it is empty or
    /// malformed. Use it to compare addresses: earlier releases stored them as they were typed.
    public static String normalize(String text) {
        return text.isEmpty() ? text : parse(text).map(ListenAddress::text).orElse(text);
    }

    /// Returns whether two texts spell the same address.
    public static boolean isSame(String one, String other) {
        return normalize(one).equals(normalize(other));
    }

    /// Parses a host with an optional port, 8443 by default; empty if the text is malformed.
    public static Optional<ListenAddress> parse(String text) {
        if (text.startsWith("[")) {
            var end = text.indexOf(']');
            return end < 0
                    ? Optional.empty()
                    : of(IPV6, text.substring(1, end), text.substring(end + 1));
        }
        var colon = text.indexOf(':');
        if (colon < 0) {
            return of(NAME_OR_IPV4, text, "");
        }
        var alone = colon != text.lastIndexOf(':');
        return alone
                ? bareIpv6(text)
                : of(NAME_OR_IPV4, text.substring(0, colon), text.substring(colon));
    }

    /// Parses an IPv6 address without brackets, which has no port and at most one `::`.
    private static Optional<ListenAddress> bareIpv6(String text) {
        var oneGap = text.indexOf("::") == text.lastIndexOf("::") && !text.contains(":::");
        return oneGap ? of(IPV6, text, "") : Optional.empty();
    }

    private static Optional<ListenAddress> of(Pattern form, String host, String rest) {
        if (!form.matcher(host).matches()) {
            return Optional.empty();
        }
        if (rest.isEmpty()) {
            return Optional.of(new ListenAddress(host, DEFAULT_PORT));
        }
        var port = rest.substring(1);
        return rest.startsWith(":") && PORT.matcher(port).matches()
                ? Optional.of(new ListenAddress(host, port))
                : Optional.empty();
    }

    public boolean isWildcard() {
        return WILDCARDS.contains(host);
    }

    /// Returns the address as `host:port`, with brackets around an IPv6 address.
    public String text() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
