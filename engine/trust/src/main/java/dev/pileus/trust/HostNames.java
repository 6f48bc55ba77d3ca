package dev.pileus.trust;

import dev.pileus.base.IpLiterals;
import java.net.IDN;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/// Normalizes host names and IP addresses to one canonical spelling, for the console and the engine
/// alike.
public final class HostNames {
    private static final int LONGEST_NAME = 254;

    /// Matches a DNS name in lower case. Allows underscores, which resolvers accept and
    /// `java.net.URI` does not.
    private static final Pattern NAME = Pattern.compile("([a-z0-9_-]{1,63}\\.)*[a-z0-9_-]{0,63}");

    private static final Pattern NUMBERS = Pattern.compile("[0-9]*\\.[0-9.]*");
    private static final Pattern IPV4 =
            Pattern.compile("((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})");
    private static final Pattern IPV6 = Pattern.compile("([0-9a-fA-F:.]+)(%[\\w.-]+)?");

    private HostNames() {}

    /// Returns a name in lower case and ASCII, an IPv4 address, or an IPv6 address in its shortest
    /// form (RFC 5952) without brackets. Never asks a resolver.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    public static String normalize(String host) {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("An address needs a host");
        }
        try {
            return host.contains(":") ? ipv6(host.replaceFirst("^\\[(.*)]$", "$1")) : name(host);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Neither a host name nor an IP address: " + host, e);
        }
    }

    /// Returns whether a normalized host is an IP address rather than a name.
    public static boolean isAddress(String host) {
        return host.contains(":") || IPV4.matcher(host).matches();
    }

    private static String name(String host) {
        // Skips IDN for ASCII, since it is slow for the addresses of a thousand members.
        var ascii = NAME.matcher(host).matches() ? host : IDN.toASCII(host);
        var name = ascii.toLowerCase(Locale.ROOT);
        require(!name.isEmpty() && name.length() <= LONGEST_NAME && NAME.matcher(name).matches());
        if (!NUMBERS.matcher(name).matches()) {
            return name;
        }
        // Requires four decimal parts without leading zeros: resolvers interpret other IPv4 forms
        // differently.
        require(IPV4.matcher(name).matches());
        return Inet4Address.ofLiteral(name).getHostAddress();
    }

    private static String ipv6(String host) {
        var parts = IPV6.matcher(host);
        require(parts.matches());
        var address = InetAddress.ofLiteral(parts.group(1));
        if (address instanceof Inet4Address) {
            return address.getHostAddress();
        }
        return IpLiterals.text(address) + host.substring(parts.end(1));
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new IllegalArgumentException("Malformed host");
        }
    }
}
