package dev.pileus.client;

import dev.pileus.trust.HostNames;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// A host and a TCP port. Each address has one spelling, so that equal addresses are equal values.
///
/// @param host a name in lower case, an IPv4 address, or an IPv6 address in its shortest form (RFC
///   5952) without brackets
public record HostAddress(String host, int port) {
    public static final int DEFAULT_PORT = 8443;

    private static final int HIGHEST_PORT = 65_535;
    private static final String SCHEME = "https://";

    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(\\[[^\\]]*:[^\\]]*]|[^:\\[\\]]*)(?::([0-9]{1,5}))?");

    /// Checks the parts and normalises the host, which may stand in brackets.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    public HostAddress {
        host = HostNames.normalize(host);
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("No TCP port: " + port);
        }
    }

    /// Parses a host with an optional port, which defaults to 8443. See [#parse(String, int)] for
    /// the accepted forms.
    public static HostAddress parse(String text) {
        return parse(text, DEFAULT_PORT);
    }

    /// Parses `HOST`, `HOST:PORT`, `[IPV6]:PORT` or an IPv6 address alone, also after `https://`.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    public static HostAddress parse(String text, int defaultPort) {
        var plain = text.strip();
        if (plain.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            plain = plain.substring(SCHEME.length()).replaceFirst("/$", "");
        }
        var parts = HOST_AND_PORT.matcher(plain);
        if (!parts.matches()) {
            return new HostAddress(plain, defaultPort);
        }
        var port = parts.group(2);
        return new HostAddress(parts.group(1), port == null ? defaultPort : Integer.parseInt(port));
    }

    /// Parses a host with an optional port, which defaults to 8443; empty if the text is not an
    /// address.
    public static Optional<HostAddress> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }

    /// Returns the IP address; empty if the host is a name. Never asks a resolver.
    public Optional<InetAddress> ip() {
        return HostNames.isAddress(host)
                ? Optional.of(InetAddress.ofLiteral(host.replaceFirst("%.*", "")))
                : Optional.empty();
    }

    /// Returns `HOST:PORT`, with brackets around an IPv6 address.
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
