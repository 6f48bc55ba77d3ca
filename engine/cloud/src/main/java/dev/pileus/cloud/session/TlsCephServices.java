package dev.pileus.cloud.session;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.session.ServiceHandshake.Target;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.util.Optional;

/// Reaches the members' `cloud serve` over the network, and accepts only the certificate that the
/// member's configuration names. Thread-safe.
public final class TlsCephServices implements CephServices {
    private final ClientIdentity identity;
    private final ClientRoute route;

    /// Creates a client that authenticates to `cloud serve` with the given certificate.
    ///
    /// @param identity a certificate that the cluster trusts without restriction, with its key
    public TlsCephServices(ClientIdentity identity) {
        this(identity, ClientRoute.DIRECT);
    }

    /// Creates a client that takes the route of the cluster's connection.
    public TlsCephServices(ClientIdentity identity, ClientRoute route) {
        this.identity = identity;
        this.route = route;
    }

    @Override
    public CloudHost open(ClusterMember member) {
        return open(target(member));
    }

    static Target target(ClusterMember member) {
        var name = member.serverName();
        return ServiceAddress.of(member.config())
                .map(address -> new Target(name, address))
                .orElseThrow(() ->
                        CloudException.of("session.service.noAddress", name, ServiceAddress.KEY));
    }

    CloudHost open(Target target) {
        var address = address(target);
        try {
            var connection = TlsConnection.connect(address, identity, route);
            if (!connection.peer().hex().equals(target.address().fingerprint())) {
                connection.channel().close();
                throw CloudException.of(
                        "session.service.certificate", target.member(), address.toString());
            }
            return ServiceHandshake.open(connection.channel(), target.member(), Optional.empty());
        } catch (IOException e) {
            throw CloudException.connectionLost(
                    Notice.error(
                            "session.service.unreachable",
                            target.member(),
                            address.toString(),
                            ConnectionFailure.reason(e)),
                    e);
        }
    }

    private static HostAddress address(Target target) {
        try {
            return new HostAddress(target.address().host(), target.address().port());
        } catch (IllegalArgumentException e) {
            throw new CloudException(
                    Notice.error("session.service.noAddress", target.member(), ServiceAddress.KEY),
                    e);
        }
    }
}
