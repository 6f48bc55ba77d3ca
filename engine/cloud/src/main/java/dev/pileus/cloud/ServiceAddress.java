package dev.pileus.cloud;

import dev.pileus.api.ClusterMember;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Where a member's `cloud serve` listens. It is kept in the member's configuration, which tells
/// every client of the cluster that Pileus has set up Ceph on this member, and which certificate to
/// expect there.
///
/// @param host an IP address
/// @param fingerprint of the service's certificate
public record ServiceAddress(String host, int port, String fingerprint) {
    /// The member config key that holds the address and certificate fingerprint of the member's
    /// `cloud serve`.
    public static final String KEY = "user.pileus.ceph";

    /// Matches the value of `user.pileus.ceph`: the format version, IP address, port and
    /// certificate fingerprint.
    private static final Pattern VALUE = Pattern.compile("1 (\\S+) (\\d{1,5}) ([0-9a-f]{64})");

    /// Returns whether a member's config has `user.pileus.ceph`, which marks Ceph as set up by
    /// Pileus, even if its value cannot be parsed.
    public static boolean isMarked(ClusterMember member) {
        return !member.config().getOrDefault(KEY, "").isEmpty();
    }

    /// Parses the address of `cloud serve` from a member's config; empty if `user.pileus.ceph` is
    /// missing or has an unknown format.
    public static Optional<ServiceAddress> of(Map<String, String> config) {
        var value = VALUE.matcher(config.getOrDefault(KEY, ""));
        return value.matches()
                ? Optional.of(
                        new ServiceAddress(
                                value.group(1), Integer.parseInt(value.group(2)), value.group(3)))
                : Optional.empty();
    }

    /// Formats the address and fingerprint as the value of the member config key [#KEY].
    public String encode() {
        return "1 " + host + " " + port + " " + fingerprint;
    }
}
