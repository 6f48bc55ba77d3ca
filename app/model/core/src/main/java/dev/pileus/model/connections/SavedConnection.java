package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The settings for connecting to one cluster.
///
/// @param name the unique display name
/// @param endpoints tried in this order; other members are learned after connecting
/// @param pin the fingerprint of the certificate that the members present; empty for unix sockets
///   and for certificates signed by an authority
/// @param project shown first; `default` when empty
/// @param authority the certificate authority whose certificates are accepted besides the pinned
///   one, such as a renewed one. If there is a pin and this is [Authority#SYSTEM], only the pinned
///   certificate is accepted.
public record SavedConnection(
        String name,
        List<Endpoint> endpoints,
        Optional<Fingerprint> pin,
        IdentityChoice identity,
        String project,
        ConnectionMark mark,
        Authority authority) {
    public SavedConnection {
        endpoints = List.copyOf(endpoints);
        if (name.isBlank()) {
            throw new IllegalArgumentException("A connection needs a name");
        }
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("A connection needs an address");
        }
    }

    /// Creates connection settings that use this machine's default certificate authorities.
    public SavedConnection(
            String name,
            List<Endpoint> endpoints,
            Optional<Fingerprint> pin,
            IdentityChoice identity,
            String project,
            ConnectionMark mark) {
        this(name, endpoints, pin, identity, project, mark, Authority.SYSTEM);
    }

    /// Creates connection settings without marks: not read-only, and not marked as test, staging or
    /// production.
    public SavedConnection(
            String name,
            List<Endpoint> endpoints,
            Optional<Fingerprint> pin,
            IdentityChoice identity,
            String project) {
        this(name, endpoints, pin, identity, project, ConnectionMark.NONE);
    }

    public SavedConnection marked(ConnectionMark other) {
        return new SavedConnection(name, endpoints, pin, identity, project, other, authority);
    }

    public SavedConnection renamed(String other) {
        return new SavedConnection(other, endpoints, pin, identity, project, mark, authority);
    }

    /// Returns a copy that accepts the given server certificate and no other.
    public SavedConnection pinned(Fingerprint fingerprint) {
        return trusting(Optional.of(fingerprint), Authority.SYSTEM);
    }

    /// Returns a copy that pins a new server certificate, and keeps the certificate authority only
    /// if it has issued that certificate. Reads files.
    ///
    /// @param chain the certificate, followed by those of its issuers
    public SavedConnection expecting(List<X509Certificate> chain) {
        var fingerprint = Fingerprint.of(chain.getFirst());
        return authority.vouchesFor(chain)
                ? trusting(Optional.of(fingerprint), authority)
                : pinned(fingerprint);
    }

    /// Returns a new TLS trust policy that verifies the server's certificate by this connection's
    /// pinned fingerprint and certificate authority.
    ServerTrust.Renewable trust() {
        return authority.equals(Authority.SYSTEM)
                ? ServerTrust.renewable(pin)
                : ServerTrust.renewable(pin, authority);
    }

    /// Returns a copy that presents another client certificate.
    public SavedConnection presenting(IdentityChoice other) {
        return new SavedConnection(name, endpoints, pin, other, project, mark, authority);
    }

    SavedConnection at(List<Endpoint> others) {
        return new SavedConnection(name, others, pin, identity, project, mark, authority);
    }

    SavedConnection trusting(Optional<Fingerprint> pinned, Authority other) {
        return new SavedConnection(name, endpoints, pinned, identity, project, mark, other);
    }

    /// The purpose of a cluster (test, staging or production), and whether the console may change
    /// it.
    ///
    /// @param readOnly whether changes over this connection are refused
    public record ConnectionMark(Purpose purpose, boolean readOnly) {
        public static final ConnectionMark NONE = new ConnectionMark(Purpose.UNKNOWN, false);

        /// The environment that a cluster belongs to; shown as a colour.
        public enum Purpose {
            UNKNOWN,
            TEST,
            STAGING,
            /// A production cluster, on which changes need an additional confirmation.
            PRODUCTION
        }

        public boolean isProduction() {
            return purpose == Purpose.PRODUCTION;
        }
    }
}
