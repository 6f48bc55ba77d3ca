package dev.pileus.model.connections;

import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.TrustToken;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerClient;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.model.connections.Connector.ReadToken.UnusableTokenException;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Trouble;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Opens connections for the connect wizard and the command line: resolves the target, reaches the
/// server, verifies its certificate, and checks that it trusts the console. Every method blocks.
/// Invalid input and network failures are returned as results, not thrown. Thread-safe.
public final class Connector {
    private final Directory directory;
    private final OwnIdentity own;
    private final InstantSource time;

    /// Makes a connector.
    ///
    /// @param remotes loads the remotes of the stock clients; called for each lookup
    public Connector(
            ConnectionBook book,
            Supplier<FoundRemotes> remotes,
            OwnIdentity own,
            InstantSource time) {
        this.directory = new Directory(book, remotes);
        this.own = own;
        this.time = time;
    }

    /// Resolves a target to connection settings, without network access.
    public Resolution resolve(Target target) {
        return directory.resolve(target);
    }

    /// Converts a stock client's remote to connection settings.
    public static SavedConnection connection(Remote remote) {
        return Directory.connection(remote);
    }

    /// Builds connection settings from the addresses and the fingerprint in a trust token. Returns
    /// empty if the text is not a token or the token has no usable address.
    public static Optional<SavedConnection> connection(String token) {
        try {
            var read = ReadToken.read(token);
            return read.endpoints().stream()
                    .findFirst()
                    .map(first -> Directory.fresh(first, read.endpoints()).pinned(read.issuer()));
        } catch (UnusableTokenException notAToken) {
            return Optional.empty();
        }
    }

    /// Connects to the server and checks that both sides trust each other.
    public Opening open(SavedConnection connection) {
        try {
            return open(connection, identity(connection));
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        }
    }

    /// Opens a connection without contacting a server, so that an unreachable cluster can be
    /// repaired. The cluster is read as soon as a member responds.
    public Opening openUnanswered(SavedConnection connection) {
        try {
            var trust = ServerTrust.renewable(connection.pin());
            var client = client(connection.endpoints(), trust, identity(connection));
            var unknown = ClusterImage.nothing().server();
            return new Opening.Opened(new ClusterConnection(connection, client, trust, unknown));
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        }
    }

    /// Adds the console's certificate to the server's trust store with a trust token, then opens
    /// the connection.
    public Opening openWithToken(SavedConnection connection, String token) {
        ReadToken read;
        try {
            read = ReadToken.read(token);
        } catch (UnusableTokenException notAToken) {
            return new Opening.TokenUnreadable(connection, notAToken.problem());
        }
        if (read.isExpired(time.instant())) {
            return new Opening.TokenExpired(connection, read.content().expiresAt());
        }
        var pin = connection.pin().orElse(read.issuer());
        if (!pin.equals(read.issuer())) {
            return new Opening.TokenOfAnotherServer(connection, read.issuer(), pin);
        }
        var opening =
                addToTrustStore(
                        connection.pinned(read.issuer()),
                        issuersFirst(read, connection),
                        client -> client.certificates().addWithToken(read.text()));
        return opening instanceof Opening.CertificateChanged(_, var issuer, var presented)
                ? new Opening.TokenOfAnotherServer(connection, issuer, Fingerprint.of(presented))
                : opening;
    }

    /// Adds the console's certificate to the server's trust store with the trust password (LXD up
    /// to 5), then opens the connection.
    ///
    /// @param name the name of this console in the trust store
    public Opening openWithPassword(SavedConnection connection, String name, String password) {
        return addToTrustStore(
                connection,
                connection.endpoints(),
                client -> client.certificates().addWithPassword(name, password));
    }

    /// Puts the token's addresses first: some servers accept only tokens that they issued
    /// themselves.
    private static List<Endpoint> issuersFirst(ReadToken token, SavedConnection connection) {
        var endpoints = new LinkedHashSet<>(token.endpoints());
        endpoints.addAll(connection.endpoints());
        return List.copyOf(endpoints);
    }

    private Opening addToTrustStore(
            SavedConnection connection,
            List<Endpoint> endpoints,
            Consumer<ServerClient> introduction) {
        var trust = ServerTrust.renewable(connection.pin());
        try (var client = client(endpoints, trust, identity(connection))) {
            introduction.accept(client);
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        } catch (ClientException failed) {
            if (Trouble.of(failed) instanceof Trouble.NotTrusted(var words)) {
                return new Opening.SecretRefused(connection, words);
            }
            // 400: the server trusts us already
            if (!failed.isBadRequest()) {
                return explained(connection, failed);
            }
        }
        return open(connection);
    }

    private static Opening open(SavedConnection connection, @Nullable ClientIdentity identity) {
        var trust = ServerTrust.renewable(connection.pin());
        var client = client(connection.endpoints(), trust, identity);
        var opening = check(connection, client, trust, identity);
        if (!(opening instanceof Opening.Opened)) {
            client.close();
        }
        return opening;
    }

    private static Opening check(
            SavedConnection connection,
            ServerClient client,
            ServerTrust.Renewable trust,
            @Nullable ClientIdentity identity) {
        try {
            var server = client.server().get();
            if (server.isTrusted()) {
                return new Opening.Opened(new ClusterConnection(connection, client, trust, server));
            }
            return identity == null
                    ? new Opening.Failed(connection, new Trouble.NotTrusted(server.auth()))
                    : new Opening.NotTrusted(connection, identity, server);
        } catch (ClientException failed) {
            return explained(connection, failed);
        }
    }

    private static Opening explained(SavedConnection connection, ClientException failed) {
        if (!(failed.failure() instanceof Failure.UntrustedServer(var presented, var pinned))) {
            return new Opening.Failed(connection, Trouble.of(failed));
        }
        return pinned.isPresent()
                ? new Opening.CertificateChanged(connection, pinned.get(), presented)
                : new Opening.CertificateUnknown(connection, presented);
    }

    /// Loads the client certificate. Returns null for a unix socket, where file permissions are the
    /// only authentication.
    private @Nullable ClientIdentity identity(SavedConnection connection) throws IOException {
        if (connection.endpoints().stream().noneMatch(Endpoint.Https.class::isInstance)) {
            return null;
        }
        return switch (connection.identity()) {
            case IdentityChoice.Own _ -> own.get();
            case IdentityChoice.Files(var files) -> files.load();
        };
    }

    private static ServerClient client(
            List<Endpoint> endpoints,
            ServerTrust.Renewable trust,
            @Nullable ClientIdentity identity) {
        return ServerClient.open(ClientSettings.https(endpoints, trust, identity));
    }

    /// A decoded and validated trust token.
    ///
    /// @param text the encoded token as it is sent; secret
    /// @param issuer the fingerprint of the issuing cluster's certificate
    /// @param endpoints the addresses of the issuing server
    record ReadToken(
            String text, Fingerprint issuer, List<Endpoint> endpoints, TrustToken content) {
        /// Decodes a token. Ignores spaces and line breaks, which copying may introduce.
        static ReadToken read(String text) throws UnusableTokenException {
            try {
                var content = TrustToken.decode(text);
                var endpoints = content.addresses().stream().flatMap(ReadToken::endpoint).toList();
                return new ReadToken(
                        text.replaceAll("\\s", ""),
                        Fingerprint.parse(content.fingerprint()),
                        endpoints,
                        content);
            } catch (InvalidTokenException notAToken) {
                throw new UnusableTokenException(String.valueOf(notAToken.getMessage()));
            } catch (IllegalArgumentException noFingerprint) {
                throw new UnusableTokenException("The token has no usable fingerprint");
            }
        }

        boolean isExpired(Instant now) {
            return content.isExpired(now);
        }

        @Override
        public String toString() {
            return content.toString();
        }

        /// Parses an address; skips an invalid one, since the token may have others.
        private static Stream<Endpoint> endpoint(String address) {
            try {
                return Stream.of(Endpoint.parse(address));
            } catch (IllegalArgumentException unusable) {
                return Stream.empty();
            }
        }

        /// Reports an invalid token. The message is in English and never contains the token.
        static final class UnusableTokenException extends Exception {
            private static final long serialVersionUID = 1L;

            UnusableTokenException(String problem) {
                super(problem);
            }

            String problem() {
                return String.valueOf(getMessage());
            }
        }
    }
}
