package dev.pileus.model.connections;

import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.FirstContact;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.ReadToken.UnusableTokenException;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Opens connections for the connect wizard and the command line: resolves the target, reaches the
/// server, verifies its certificate, and checks that it trusts the console. Every method blocks.
/// Invalid input and network failures are returned as results, not thrown. Thread-safe.
public final class Connector {
    private final Directory directory;
    private final Path configuration;
    private final Identities identities;
    private final InstantSource time;
    private final ProxySettings proxy;
    private final ConnectionBook book;
    private final Optional<Route> chosen;

    /// Makes a connector that uses the proxy in the environment of this process.
    ///
    /// @param remotes loads the remotes of the stock clients; called for each lookup
    public Connector(
            ConnectionBook book,
            Supplier<FoundRemotes> remotes,
            OwnIdentity own,
            InstantSource time) {
        this(book, remotes, own, time, ProxySettings.ofThisProcess());
    }

    Connector(
            ConnectionBook book,
            Supplier<FoundRemotes> remotes,
            OwnIdentity own,
            InstantSource time,
            ProxySettings proxy) {
        this.directory = new Directory(book, remotes);
        this.identities = new Identities(own);
        this.configuration = book.directory();
        this.time = time;
        this.proxy = proxy;
        this.book = book;
        this.chosen = Optional.empty();
    }

    private Connector(Connector other, Route route) {
        directory = other.directory;
        configuration = other.configuration;
        identities = other.identities;
        time = other.time;
        proxy = other.proxy;
        book = other.book;
        chosen = Optional.of(route);
    }

    /// Returns the identity of the cluster to which a connection has last led. Asks no server.
    public ClusterIdentity lastCluster(SavedConnection connection) {
        return registry().read().of(connection, route(connection));
    }

    ClusterRegistry registry() {
        return new ClusterRegistry(configuration);
    }

    InstantSource time() {
        return time;
    }

    /// Returns a connector that takes this route instead of the saved ones.
    public Connector via(Route route) {
        return new Connector(this, route);
    }

    /// Returns the route that a connection would take. The address of a socket decides it.
    public Route route(SavedConnection connection) {
        var first = connection.endpoints().getFirst();
        return Route.impliedBy(first)
                .orElseGet(() ->
                        connection.endpoints().stream().allMatch(Endpoint.Unix.class::isInstance)
                                ? Route.ENVIRONMENT
                                : chosen.orElseGet(() -> book.route(connection)));
    }

    /// Returns the certificate that an endpoint presents along a connection's route.
    ///
    /// @throws ClientException if none arrives
    public X509Certificate presentedBy(
            SavedConnection connection, Endpoint endpoint, Timeouts timeouts) {
        return FirstContact.presentedOver(route(connection).forClient(proxy), endpoint, timeouts);
    }

    /// Resolves a target to connection settings, without network access. A remote with single
    /// sign-on is found like any other, and opens after a login.
    public Resolution find(Target target) {
        return directory.find(target, chosen);
    }

    /// Returns the access to single sign-on.
    public Logins logins() {
        return new Logins(
                configuration,
                proxy,
                this::route,
                directory::connections,
                time,
                connection -> client(connection, connection.endpoints(), connection.trust(), null));
    }

    /// Converts a stock client's remote to settings that use single sign-on if the remote does.
    public static SavedConnection asConfigured(Remote remote) {
        return Directory.asConfigured(remote);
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
            return open(connection, identities.of(connection));
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        }
    }

    /// Decrypts the connection's private key, which then works for all connections until the
    /// console ends. Keeps no copy of the passphrase, and writes nothing.
    public void unlock(SavedConnection connection, char[] passphrase) throws IdentityException {
        identities.unlock(connection, passphrase);
    }

    /// Opens a connection without contacting a server, so that an unreachable cluster can be
    /// repaired. The cluster is read as soon as a member responds.
    public Opening openUnanswered(SavedConnection connection) {
        try {
            var trust = connection.trust();
            var identity = identities.of(connection);
            var client = authenticated(connection, trust, identity);
            var unknown = ClusterImage.nothing().server();
            return new Opening.Opened(
                    new ClusterConnection(connection, client, trust, unknown, identity, this));
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        }
    }

    /// Adds the console's certificate to the server's trust store with a trust token, then opens
    /// the connection. The token is sent only to the certificate that it names. That certificate is
    /// pinned, unless an authority vouches for it.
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
        // Rejects a token whose fingerprint differs from the pinned one. The exception is a server
        // certificate issued by a certificate authority, which may have been renewed since it was
        // pinned.
        if (!pin.equals(read.issuer()) && connection.authority().serverName().isEmpty()) {
            return new Opening.TokenOfAnotherServer(connection, read.issuer(), pin);
        }
        var opening =
                addToTrustStore(
                        connection.pin().equals(Optional.of(read.issuer()))
                                ? connection
                                : connection.pinned(read.issuer()),
                        connection.authority(),
                        issuersFirst(read, connection),
                        ServerTrust.renewable(Optional.of(read.issuer())),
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
                connection.authority(),
                connection.endpoints(),
                connection.trust(),
                client -> client.certificates().addWithPassword(name, password));
    }

    /// Puts the token's addresses first: some servers accept only tokens that they issued
    /// themselves.
    private static List<Endpoint> issuersFirst(ReadToken token, SavedConnection connection) {
        var endpoints = new LinkedHashSet<>(token.endpoints());
        endpoints.addAll(connection.endpoints());
        return List.copyOf(endpoints);
    }

    /// Runs `introduction` to add the console's certificate to the server's trust store, then opens
    /// the connection.
    ///
    /// @param candidate the certificate authority that replaces the pinned fingerprint if it has
    ///   issued the server's certificate
    private Opening addToTrustStore(
            SavedConnection connection,
            Authority candidate,
            List<Endpoint> endpoints,
            ServerTrust.Renewable trust,
            Consumer<ServerClient> introduction) {
        if (Logins.isUsedBy(connection)) {
            return addToTrustStore(
                    connection.presenting(new IdentityChoice.Own()),
                    candidate,
                    endpoints,
                    trust,
                    introduction);
        }
        try (var client = client(connection, endpoints, trust, identities.of(connection))) {
            Optional<String> refusal = Optional.empty();
            try {
                introduction.accept(client);
            } catch (ClientException failed) {
                switch (Trouble.of(failed)) {
                    case Trouble.NotTrusted(var words) -> {
                        return new Opening.SecretRefused(connection, words);
                    }
                    case Trouble.LoginFailed login -> {
                        return new Opening.SecretRefused(connection, login.words());
                    }
                    // Still tries to connect although the server refused to add the client
                    // certificate: it may be trusted already, which Incus reports with 400, and LXD
                    // with 409 or 403.
                    case Trouble.Refused(var _, var words) -> refusal = Optional.of(words);
                    default -> {
                        return explained(connection, failed);
                    }
                }
            }
            var opening =
                    open(
                            ClusterConnection.vouching(candidate, client, trust)
                                    .map(authority ->
                                            connection.trusting(Optional.empty(), authority))
                                    .orElse(connection));
            return opening instanceof Opening.NotTrusted && refusal.isPresent()
                    ? new Opening.SecretRefused(connection, refusal.get())
                    : opening;
        } catch (IOException unusable) {
            return new Opening.IdentityUnusable(connection, unusable);
        }
    }

    private Opening open(SavedConnection connection, @Nullable ClientIdentity identity) {
        var trust = connection.trust();
        var client = authenticated(connection, trust, identity);
        var opening = check(connection, client, trust, identity);
        if (!(opening instanceof Opening.Opened)) {
            client.close();
        }
        return opening;
    }

    private Opening check(
            SavedConnection connection,
            ServerClient client,
            ServerTrust.Renewable trust,
            @Nullable ClientIdentity identity) {
        try {
            var server = client.server().get();
            if (server.isTrusted()) {
                return new Opening.Opened(
                        new ClusterConnection(connection, client, trust, server, identity, this));
            }
            return identity == null || Logins.isUsedBy(connection)
                    ? new Opening.Failed(connection, new Trouble.NotTrusted(server.auth()))
                    : new Opening.NotTrusted(connection, identity, server);
        } catch (ClientException failed) {
            return explained(connection, failed);
        }
    }

    static Opening explained(SavedConnection connection, ClientException failed) {
        if (!(failed.failure() instanceof Failure.UntrustedServer(var presented, var pinned))) {
            return new Opening.Failed(connection, Trouble.of(failed));
        }
        return pinned.isPresent()
                ? new Opening.CertificateChanged(connection, pinned.get(), presented)
                : new Opening.CertificateUnknown(connection, presented);
    }

    /// Opens a client that presents either the login or the certificate, never both.
    private ServerClient authenticated(
            SavedConnection connection,
            ServerTrust.Renewable trust,
            @Nullable ClientIdentity identity) {
        if (!Logins.isUsedBy(connection)) {
            return client(connection, connection.endpoints(), trust, identity);
        }
        var client = client(connection, connection.endpoints(), trust, null);
        client.authenticate(logins().session(connection));
        return client;
    }

    private ServerClient client(
            SavedConnection connection,
            List<Endpoint> endpoints,
            ServerTrust.Renewable trust,
            @Nullable ClientIdentity identity) {
        return ServerClient.open(
                ClientSettings.https(endpoints, trust, identity),
                route(connection).forClient(proxy));
    }
}
