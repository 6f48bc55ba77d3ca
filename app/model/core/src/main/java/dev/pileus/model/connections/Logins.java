package dev.pileus.model.connections;

import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerClient;
import dev.pileus.client.login.DeviceFlow;
import dev.pileus.client.login.LoginChallenge;
import dev.pileus.client.login.LoginFile;
import dev.pileus.client.login.LoginProblem;
import dev.pileus.client.login.LoginSession;
import dev.pileus.client.login.OidcException;
import dev.pileus.client.login.ProviderClient;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.CommandLineLogin.LoginException;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs in to clusters with single sign-on, and out again. Connections to one cluster share its
/// login, and those that are open use a new one at once. Blocks. Thread-safe.
public final class Logins {
    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

    private final Path directory;
    private final ProxySettings proxy;
    private final Function<SavedConnection, Route> routes;
    private final Supplier<Stream<SavedConnection>> known;
    private final InstantSource time;
    private final Function<SavedConnection, ServerClient> anonymous;

    /// Creates the access to the logins in the console's configuration directory.
    ///
    /// @param known lists the saved connections and the stock remotes
    /// @param anonymous opens a client without a certificate
    Logins(
            Path configuration,
            ProxySettings proxy,
            Function<SavedConnection, Route> routes,
            Supplier<Stream<SavedConnection>> known,
            InstantSource time,
            Function<SavedConnection, ServerClient> anonymous) {
        this.directory = configuration.resolve("logins");
        this.proxy = proxy;
        this.routes = routes;
        this.known = known;
        this.time = time;
        this.anonymous = anonymous;
    }

    /// Returns whether a server offers single sign-on, which it also tells untrusted clients.
    public static boolean isOffered(Server server) {
        return server.authMethods().contains("oidc");
    }

    public static boolean isUsedBy(SavedConnection connection) {
        return connection.identity() instanceof IdentityChoice.SignOn;
    }

    /// Returns a copy that uses single sign-on instead of a client certificate.
    public static SavedConnection using(SavedConnection connection) {
        return connection.presenting(new IdentityChoice.SignOn());
    }

    /// Returns whether only a new login helps; false while the provider is merely unavailable.
    public static boolean hasEnded(Trouble trouble) {
        return reports(trouble, LoginProblem.ENDED);
    }

    /// Returns whether the server refuses the stored login, so that a new one may help.
    public static boolean isRejected(Trouble trouble) {
        return reports(trouble, LoginProblem.TOKEN_REJECTED);
    }

    private static boolean reports(Trouble trouble, LoginProblem problem) {
        return trouble instanceof Trouble.LoginFailed(var failure) && failure.problem() == problem;
    }

    /// Returns what prevents a login, such as an unconfirmed certificate; empty if the server
    /// answers.
    public Optional<Opening> obstacle(SavedConnection connection) {
        try (var client = anonymous.apply(connection)) {
            client.server().get();
            return Optional.empty();
        } catch (ClientException failed) {
            return Optional.of(Connector.explained(connection, failed));
        }
    }

    /// Asks the server for its provider, and the provider for a code.
    public Pending begin(SavedConnection connection) throws LoginException {
        try (var client = anonymous.apply(connection)) {
            var challenge =
                    isOffered(client.server().get())
                            ? client.loginChallenge()
                            : Optional.<LoginChallenge>empty();
            if (challenge.isEmpty()) {
                throw new LoginException(Phrase.of("opening.login.notOffered", connection.name()));
            }
            return new Pending(using(connection), session(connection).begin(challenge.get()));
        } catch (ClientException | OidcException failed) {
            throw explained(failed);
        }
    }

    /// Deletes the login, revokes it at the provider if possible, and says which was done. Does not
    /// contact the cluster.
    public Phrase logout(SavedConnection connection) throws LoginException {
        return logout(session(connection), connection.name());
    }

    /// Ends every login, also those whose connection is gone, and says what was done.
    public List<Phrase> logoutAll() throws LoginException {
        var results = new ArrayList<Phrase>();
        try {
            for (var cluster : LoginFile.clustersIn(directory)) {
                var connection =
                        known.get()
                                .filter(one -> isUsedBy(one) && clusterOf(one).equals(cluster))
                                .findFirst();
                var route = connection.map(routes).orElse(Route.ENVIRONMENT);
                var name = connection.map(SavedConnection::name).orElse(cluster);
                results.add(logout(session(new LoginFile(directory, cluster), route), name));
            }
        } catch (IOException failed) {
            throw explained(failed);
        }
        return results.isEmpty() ? List.of(Phrase.of("opening.logout.nothing")) : results;
    }

    private static Phrase logout(LoginSession session, String name) throws LoginException {
        try {
            return Phrase.of(
                    switch (session.logout()) {
                        case NOT_LOGGED_IN -> "opening.logout.none";
                        case REVOKED -> "opening.logout.revoked";
                        case REVOCATION_NOT_OFFERED -> "opening.logout.notOffered";
                        case REVOCATION_FAILED -> "opening.logout.failed";
                    },
                    name);
        } catch (IOException failed) {
            throw explained(failed);
        }
    }

    /// Moves an open client's login to the certificate that this console has given the cluster.
    void move(SavedConnection before, SavedConnection after, ServerClient client) {
        var session = session(after);
        try {
            file(before).moveTo(file(after), () -> client.authenticate(session));
        } catch (IOException failed) {
            LOG.warn("The new certificate needs a new login: {}", failed.getMessage());
            client.authenticate(session);
        }
    }

    /// Keeps the login of a closed connection whose pinned certificate changes.
    void move(SavedConnection before, SavedConnection after) throws IOException {
        file(before).moveTo(file(after), () -> {});
    }

    /// Returns the console's configuration directory.
    Path configuration() {
        return directory.resolveSibling("");
    }

    LoginSession session(SavedConnection connection) {
        return session(file(connection), routes.apply(connection));
    }

    private LoginSession session(LoginFile file, Route route) {
        return new LoginSession(file, new ProviderClient(new ProviderRouting(route, proxy)), time);
    }

    private LoginFile file(SavedConnection connection) {
        return new LoginFile(directory, clusterOf(connection));
    }

    /// Returns what authenticates a cluster: the pinned certificate, or else the certified name
    /// with its port and authority. Another cluster may have the same connection name, and may list
    /// any address as a member's.
    private static String clusterOf(SavedConnection connection) {
        var authority = connection.authority().file().map(file -> " " + file).orElse("");
        return connection
                .pin()
                .map(Fingerprint::hex)
                .orElseGet(() -> certifiedAddress(connection) + authority);
    }

    private static Endpoint certifiedAddress(SavedConnection connection) {
        var name = connection.authority().serverName();
        var address =
                connection.endpoints().stream()
                        .filter(one ->
                                one instanceof Endpoint.Https https && https.host().equals(name))
                        .findFirst()
                        .orElse(connection.endpoints().getFirst());
        return !name.isEmpty() && address instanceof Endpoint.Https https
                ? new Endpoint.Https(name, https.port())
                : address;
    }

    private static LoginException explained(Exception failed) {
        return new LoginException(
                failed instanceof OidcException unusable
                        ? LoginTexts.of(unusable.problem(), unusable.detail())
                        : Phrase.verbatim(String.valueOf(failed.getMessage())));
    }

    /// A login that waits for the user's confirmation in a browser.
    public static final class Pending {
        private final SavedConnection connection;
        private final DeviceFlow flow;

        private Pending(SavedConnection connection, DeviceFlow flow) {
            this.connection = connection;
            this.flow = flow;
        }

        /// Returns the code that the user enters or compares at [#address].
        public String code() {
            return flow.code();
        }

        public URI address() {
            return flow.address();
        }

        public Instant expiresAt() {
            return flow.expiresAt();
        }

        /// Waits for the confirmation, stores the login, and returns the connection that uses it.
        public SavedConnection await() throws LoginException, InterruptedException {
            try {
                flow.await();
                return connection;
            } catch (IOException failed) {
                throw explained(failed);
            }
        }
    }
}
