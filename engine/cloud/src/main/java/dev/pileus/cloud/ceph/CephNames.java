package dev.pileus.cloud.ceph;

import dev.pileus.base.Subnet;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/// Checks and converts the names and addresses that go into paths, units and Ceph's configuration.
final class CephNames {
    /// The CRUSH bucket above all hosts.
    static final String ROOT = "default";

    private static final Pattern MEMBER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");

    private CephNames() {}

    /// Validates that Ceph can use a member's name for a host and its daemons, and returns the
    /// name.
    static String member(String name) {
        if (!MEMBER.matcher(name).matches() || name.equals(ROOT)) {
            throw CloudException.of("ceph.name.invalid", name);
        }
        return name;
    }

    /// Returns the name of a member's metadata server, which must not begin with a digit.
    static String metadataServer(String member) {
        return Character.isDigit(member.charAt(0)) ? "mds-" + member : member;
    }

    /// Returns an IP address as `mon_host` takes it, which is IPv6 in brackets.
    static String host(String address) {
        var bare = bare(address);
        try {
            return InetAddress.ofLiteral(bare) instanceof Inet6Address ? "[" + bare + "]" : bare;
        } catch (IllegalArgumentException e) {
            throw new CloudException(Notice.error("ceph.value.invalid", address), e);
        }
    }

    /// Returns whether an address lies in a subnet such as `192.0.2.0/24`; false for any other
    /// text.
    static boolean isIn(String host, String subnet) {
        return Subnet.parse(subnet).filter(one -> one.contains(bare(host))).isPresent();
    }

    private static String bare(String address) {
        return address.replaceAll("^\\[|]$", "");
    }

    /// Parses an address of Ceph's maps, such as `192.0.2.1:6789/0` or `[2001:db8::1]:6801/77`.
    static InetSocketAddress socket(String address) {
        var plain = address.replaceFirst("/\\d+$", "");
        int colon = plain.lastIndexOf(':');
        return new InetSocketAddress(
                InetAddress.ofLiteral(plain.substring(0, Math.max(0, colon))),
                Integer.parseInt(plain.substring(colon + 1)));
    }
}
