package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.client.HostAddress;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;

/// Builds the URIs of requests to other members. The JDK's HTTP client refuses host names that
/// resolvers accept, such as those with an underscore, so these are replaced by their IP address.
/// Members are identified by their certificate, not by name.
final class MemberUris {
    private MemberUris() {}

    /// Returns the URI of a request to another member.
    ///
    /// @param address `host:port`
    /// @param path the encoded path, with its query
    /// @throws ApiException 503 if the address is malformed, or the name cannot be resolved
    static URI of(String scheme, String address, String path) {
        return URI.create(scheme + "://" + authority(address) + path);
    }

    private static String authority(String address) {
        try {
            if (URI.create("//" + address).getHost() != null) {
                return address;
            }
            var named = HostAddress.parse(address);
            var resolved = InetAddress.getByName(named.host()).getHostAddress();
            return new HostAddress(resolved, named.port()).toString();
        } catch (UnknownHostException | IllegalArgumentException e) {
            throw new ApiException(503, "Cannot resolve the member's address " + address);
        }
    }
}
