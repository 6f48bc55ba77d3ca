package dev.pileus.command;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.CommandLineLogin.LoginException;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus login`: logs in with single sign-on, and saves the connection if it is a new one.
@Command(
        name = "login",
        description = {
            "Logs in to a cluster with single sign-on (OIDC).",
            "Prints an address and a code, and opens a browser unless BROWSER=none."
        })
final class LoginCommand extends ConsoleCommand {
    @Option(
            names = "--connect",
            required = true,
            paramLabel = "TARGET",
            converter = ConnectOptions.TargetText.class,
            description =
                    "a saved connection, a remote of the incus or lxc client, or https://HOST:PORT")
    private @Nullable Target target;

    @Option(
            names = "--fingerprint",
            paramLabel = "SHA256",
            description = "accept the server certificate with this fingerprint, and no other")
    private @Nullable String fingerprint;

    @Mixin private final RouteOption via = new RouteOption();

    @Override
    protected int run(Invocation invocation) throws IOException, InterruptedException {
        var book = ConnectOptions.book(invocation);
        var usual = ConnectOptions.connector(invocation, book);
        var found =
                ConnectOptions.found(
                        invocation, via.resolving(usual), Objects.requireNonNull(target));
        var connector = via.applyTo(usual, found.connection());
        var logins = connector.logins();
        var connection =
                logIn(invocation, logins, verified(invocation, logins, pinned(found.connection())));
        var opening = connector.open(connection);
        if (!(opening instanceof Opening.Opened(var cluster))) {
            throw failure(invocation, opening);
        }
        try (cluster) {
            invocation.println(
                    Phrase.of(
                            "command.login.done",
                            connection.name(),
                            cluster.server().authUserName()));
            if (!connection.equals(found.connection())
                    || !cluster.route().equals(usual.route(connection))) {
                invocation.println(
                        Phrase.of(
                                "command.login.saved",
                                book.remember(cluster, name(found, cluster)).name()));
            }
        }
        return 0;
    }

    /// Chooses a name that does not replace or hide a connection with a client certificate.
    private static String name(Resolution.Found found, ClusterConnection cluster) {
        if (found.origin() == Resolution.Origin.NEW_ADDRESS) {
            return ConnectionNames.obvious(cluster);
        }
        return found.connection().name() + (Logins.isUsedBy(found.connection()) ? "" : "-sso");
    }

    private SavedConnection pinned(SavedConnection connection) {
        try {
            return fingerprint == null
                    ? connection
                    : connection.pinned(Fingerprint.parse(fingerprint));
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailure(
                    Phrase.of("command.login.badFingerprint"), CommandFailure.USAGE);
        }
    }

    /// Reaches the server, and lets the user confirm a certificate that is not known yet.
    private static SavedConnection verified(
            Invocation invocation, Logins logins, SavedConnection connection) {
        var obstacle = logins.obstacle(connection);
        if (obstacle.isEmpty()) {
            return connection;
        }
        if (!(obstacle.get() instanceof Opening.CertificateUnknown(_, var certificate))) {
            throw failure(invocation, obstacle.get());
        }
        var presented = Fingerprint.of(certificate);
        if (!invocation.confirm(
                Phrase.of("command.login.trust", connection.name(), presented.hex()))) {
            throw new CommandFailure(
                    Phrase.of("command.login.unconfirmed", connection.name(), presented.hex()));
        }
        return connection.pinned(presented);
    }

    private static SavedConnection logIn(
            Invocation invocation, Logins logins, SavedConnection connection)
            throws InterruptedException {
        try {
            var pending = logins.begin(connection);
            invocation.println(Phrase.of("command.login.address", pending.address().toString()));
            invocation.println(Phrase.of("command.login.code", pending.code()));
            invocation.environment().browser().accept(pending.address());
            return pending.await();
        } catch (LoginException failed) {
            throw new CommandFailure(failed.words());
        }
    }

    private static CommandFailure failure(Invocation invocation, Opening opening) {
        return new CommandFailure(
                Phrase.verbatim(new OpeningTexts(invocation.messages()).of(opening)));
    }
}
