package dev.pileus.server.http;

import java.security.cert.X509Certificate;
import java.util.Optional;

/// The other end of a connection.
public sealed interface ConnectionPeer {
    /// Returns the client certificate, if any; the TLS handshake proved possession of its key.
    Optional<X509Certificate> certificate();

    /// A local process, connected through the Unix socket.
    record Local(String username) implements ConnectionPeer {
        @Override
        public Optional<X509Certificate> certificate() {
            return Optional.empty();
        }
    }

    /// A client connected over TLS.
    ///
    /// @param address `host:port`
    record Remote(String address, Optional<X509Certificate> certificate)
            implements ConnectionPeer {}
}
