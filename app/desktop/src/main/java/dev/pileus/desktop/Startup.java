package dev.pileus.desktop;

import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.CommandLineLogin;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.Target;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.text.Messages;
import java.time.Clock;

/// Connects to the cluster named on the command line, before the window opens.
final class Startup {
    private final ConnectServices services;
    private final Clock clock;

    Startup(ConnectServices services, Clock clock) {
        this.services = services;
        this.clock = clock;
    }

    /// The result of connecting at startup.
    sealed interface Start {
        /// The startup result when the server trusts the console, or a known cluster is down.
        ///
        /// @param remote the cluster's remote name in the `incus` or `lxc` client; empty if it has
        ///   none
        record Connected(ClusterConnection connection, String remote) implements Start {}

        /// The user must log in, verify a fingerprint, or enter a token, password or passphrase in
        /// the connection wizard.
        record Ask(Target target) implements Start {}
    }

    /// Connects with the token and the passphrase that the options give; blocks.
    ///
    /// @throws StartException if the target cannot be opened, with the reason in one line
    Start open(Target target, CommandLineOptions options) throws StartException {
        var messages = new Messages(options.spoken(), clock);
        var texts = new OpeningTexts(messages);
        var token = options.token();
        boolean person = !options.captures();
        var resolution = services.connector(options.route()).find(target);
        if (!(resolution instanceof Resolution.Found(var connection, var origin))) {
            throw new StartException(texts.of(resolution));
        }
        if (options.route().isPresent() && !Route.canBeChosenFor(connection.endpoints())) {
            throw new StartException(messages.text("opening.viaSocket"));
        }
        Opening opening;
        try {
            opening =
                    new CommandLineLogin(services.connector(options.route()), services.book())
                            .open(connection, token, options.passphraseFile());
        } catch (CommandLineLogin.LoginException failed) {
            throw new StartException(messages.text(failed.words()));
        }
        if (person && token.isEmpty()) {
            opening =
                    ClusterOutage.openAnyway(
                            opening,
                            services.connector(options.route()),
                            services.book().directory());
        }
        return switch (opening) {
            case Opening.Opened(var cluster) ->
                    new Start.Connected(
                            cluster,
                            origin == Resolution.Origin.STOCK_REMOTE ? connection.name() : "");
            case Opening.CertificateUnknown _, Opening.NotTrusted _ when person ->
                    new Start.Ask(target);
            case Opening.IdentityUnusable locked
                    when locked.needsPassphrase() && person && token.isEmpty() ->
                    new Start.Ask(target);
            case Opening.Failed(_, var trouble)
                    when person && (Logins.hasEnded(trouble) || Logins.isRejected(trouble)) ->
                    new Start.Ask(target);
            default -> throw new StartException(texts.of(opening));
        };
    }

    /// Thrown when the console cannot start as asked; the message is one line for the user.
    static final class StartException extends Exception {
        private static final long serialVersionUID = 1L;

        StartException(String message) {
            super(message);
        }
    }
}
