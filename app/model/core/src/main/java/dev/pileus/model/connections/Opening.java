package dev.pileus.model.connections;

import dev.pileus.api.Server;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;

/// The result of an attempt to open a connection. Every case but `Opened` needs action by the user;
/// then retry with the result's connection settings, changed where needed.
public sealed interface Opening {
    SavedConnection connection();

    /// Connected and trusted. The caller closes the cluster connection.
    record Opened(ClusterConnection cluster) implements Opening {
        @Override
        public SavedConnection connection() {
            return cluster.connection();
        }
    }

    /// No certificate is pinned yet: the user must verify the fingerprint. Then open
    /// `connection.pinned(fingerprint)`.
    record CertificateUnknown(SavedConnection connection, X509Certificate presented)
            implements Opening {}

    /// The server's certificate differs from the pinned one: it was replaced, or the connection is
    /// intercepted. Nothing was sent.
    record CertificateChanged(
            SavedConnection connection, Fingerprint pinned, X509Certificate presented)
            implements Opening {}

    /// The server does not trust the client certificate yet. A trust token, a trust password or an
    /// administrator can add it to the trust store.
    ///
    /// @param shown the untrusted client certificate
    /// @param server the server information that untrusted clients receive
    record NotTrusted(SavedConnection connection, ClientIdentity shown, Server server)
            implements Opening {
        /// Returns whether the server may accept a trust password (LXD up to 5). Untrusted clients
        /// see the API extensions, but not the product or version.
        public boolean passwordMayHelp() {
            return Capabilities.of(server).access().mayTakeTrustPassword();
        }

        /// Returns whether the server appears to be Incus rather than LXD, which selects the
        /// commands shown for its administrator. Judges by the API extensions; an empty list means
        /// Incus 7, which hides them from untrusted clients.
        public boolean isIncus() {
            return Capabilities.of(server).appearsToBeIncus();
        }
    }

    /// The client key pair cannot be read or created. An [dev.pileus.trust.IdentityException] gives
    /// details.
    record IdentityUnusable(SavedConnection connection, IOException problem) implements Opening {
        /// Returns whether the private key is protected by a passphrase, so that [Connector#unlock]
        /// would help.
        public boolean needsPassphrase() {
            return problem instanceof IdentityException.PassphraseProtected;
        }
    }

    /// The server did not respond, or responded with an error or unexpected content.
    record Failed(SavedConnection connection, Trouble trouble) implements Opening {}

    /// The text is not a trust token.
    ///
    /// @param problem in English; never contains the text
    record TokenUnreadable(SavedConnection connection, String problem) implements Opening {}

    /// The token has expired; nothing was sent.
    record TokenExpired(SavedConnection connection, Instant since) implements Opening {}

    /// The token was issued by another cluster; it was not sent.
    record TokenOfAnotherServer(
            SavedConnection connection, Fingerprint issuer, Fingerprint presented)
            implements Opening {}

    /// The server does not accept the token or password.
    ///
    /// @param words the server's error message
    record SecretRefused(SavedConnection connection, String words) implements Opening {}
}
