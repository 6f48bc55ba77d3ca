package dev.pileus.client;

import dev.pileus.client.login.LoginSession;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.util.Optional;

/// A connection to one server or cluster. Opening it sends nothing; closing it ends all requests
/// and streams. Thread-safe.
public final class ServerClient extends ServerApi implements AutoCloseable {
    private final HttpClients wire;
    private final Optional<Fingerprint> certificate;

    private ServerClient(HttpClients wire, ClientSettings settings) {
        super(new Calls(new Transport(wire, addresses(settings)), settings.timeouts()));
        this.wire = wire;
        certificate = Optional.ofNullable(settings.identity()).map(ClientIdentity::fingerprint);
    }

    public static ServerClient open(ClientSettings settings) {
        return open(settings, ClientRoute.following(settings.proxy()));
    }

    /// Opens a client that takes a route instead of the proxy in the settings.
    public static ServerClient open(ClientSettings settings, ClientRoute route) {
        return new ServerClient(
                new HttpClients(settings.trust(), settings.identity(), route), settings);
    }

    /// Returns the fingerprint of the certificate that this client presents; empty if it has none
    /// or uses a unix socket.
    public Optional<Fingerprint> certificate() {
        return certificate.filter(_ -> firstEndpoint() instanceof Endpoint.Https);
    }

    /// Sets read-only mode, in which modifying requests fail locally with 403 and are not sent.
    public void protect(boolean readOnly) {
        wire.protect(readOnly);
    }

    /// Sends this login with all further requests over HTTPS.
    public void authenticate(LoginSession session) {
        wire.authenticate(session);
    }

    @Override
    public void close() {
        wire.close();
    }

    /// Enables failover to discovered members only with a pinned certificate or a server name,
    /// which authenticate all members alike. A unix socket has neither.
    private static ClusterEndpoints addresses(ClientSettings settings) {
        boolean pinned =
                settings.trust() instanceof ServerTrust.Pinned
                        || settings.trust().serverName().isPresent()
                        || (settings.trust() instanceof ServerTrust.Renewable renewable
                                && !renewable.needsAuthority());
        return pinned
                ? ClusterEndpoints.learning(settings.endpoints())
                : ClusterEndpoints.fixed(settings.endpoints());
    }
}
