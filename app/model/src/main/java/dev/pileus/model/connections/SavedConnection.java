package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;

/// The settings for connecting to one cluster.
///
/// @param name the unique display name
/// @param endpoints tried in this order; other members are learned after connecting
/// @param pin the fingerprint of the certificate that every member must present; empty for unix
///   sockets and for certificates signed by an authority that this machine trusts
/// @param project shown first; `default` when empty
public record SavedConnection(
        String name,
        List<Endpoint> endpoints,
        Optional<Fingerprint> pin,
        IdentityChoice identity,
        String project,
        ConnectionMark mark) {
    public SavedConnection {
        endpoints = List.copyOf(endpoints);
        if (name.isBlank()) {
            throw new IllegalArgumentException("A connection needs a name");
        }
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("A connection needs an address");
        }
    }

    /// Creates a writable connection without a purpose.
    public SavedConnection(
            String name,
            List<Endpoint> endpoints,
            Optional<Fingerprint> pin,
            IdentityChoice identity,
            String project) {
        this(name, endpoints, pin, identity, project, ConnectionMark.NONE);
    }

    public SavedConnection marked(ConnectionMark other) {
        return new SavedConnection(name, endpoints, pin, identity, project, other);
    }

    public SavedConnection renamed(String other) {
        return new SavedConnection(other, endpoints, pin, identity, project, mark);
    }

    /// Returns a copy that pins the given server certificate.
    public SavedConnection pinned(Fingerprint fingerprint) {
        return new SavedConnection(
                name, endpoints, Optional.of(fingerprint), identity, project, mark);
    }

    /// The purpose of a cluster, and whether the console may change it.
    ///
    /// @param readOnly whether changes over this connection are refused
    public record ConnectionMark(Purpose purpose, boolean readOnly) {
        public static final ConnectionMark NONE = new ConnectionMark(Purpose.UNKNOWN, false);

        /// The environment that a cluster belongs to; shown as a colour.
        public enum Purpose {
            UNKNOWN,
            TEST,
            STAGING,
            /// Changes need an additional confirmation.
            PRODUCTION
        }

        public boolean isProduction() {
            return purpose == Purpose.PRODUCTION;
        }
    }
}
