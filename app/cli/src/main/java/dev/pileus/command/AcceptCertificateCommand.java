package dev.pileus.command;

import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.CertificateAcceptance;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus accept-certificate`: pins a cluster's new certificate, given its fingerprint.
@Command(
        name = "accept-certificate",
        description = {
            "Accepts the new certificate of a cluster, if it has this fingerprint.",
            "Get the fingerprint from the admin, or from 'incus info' on a member."
        })
final class AcceptCertificateCommand extends ConsoleCommand {
    @Option(
            names = "--connect",
            required = true,
            paramLabel = "TARGET",
            converter = ConnectOptions.TargetText.class,
            description = "a saved connection, or a remote of the incus or lxc client")
    private @Nullable Target target;

    @Option(
            names = "--fingerprint",
            required = true,
            paramLabel = "SHA256",
            description = "the fingerprint of the new certificate")
    String fingerprint = "";

    @Override
    protected int run(Invocation invocation) throws IOException {
        var wanted = wanted();
        var book = ConnectOptions.book(invocation);
        var connector = ConnectOptions.connector(invocation, book);
        var connection =
                ConnectOptions.found(invocation, connector, Objects.requireNonNull(target))
                        .connection();
        requirePresented(invocation, connector, connection, wanted);
        var accepted =
                connection.pin().equals(Optional.of(wanted))
                        ? connection
                        : new CertificateAcceptance(book, connector).accept(connection, wanted);
        boolean saved = book.connections().contains(accepted);
        var name = accepted.name();
        var opening = connector.open(accepted);
        if (opening instanceof Opening.Opened(var cluster)) {
            try (cluster) {
                if (saved) {
                    book.update(name, cluster);
                } else {
                    name = book.remember(cluster, name).name();
                }
            }
        } else if (!saved) {
            throw failure(invocation, opening);
        }
        invocation.println(Phrase.of("command.accept.done", name, wanted.hex()));
        return 0;
    }

    private Fingerprint wanted() {
        try {
            return Fingerprint.parse(fingerprint);
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailure(
                    Phrase.of("command.login.badFingerprint"), CommandFailure.USAGE);
        }
    }

    /// Fails unless a member presents the certificate. Sends no request and no credentials.
    private static void requirePresented(
            Invocation invocation,
            Connector connector,
            SavedConnection connection,
            Fingerprint wanted) {
        var failure = new CommandFailure(Phrase.of("command.accept.socket"), CommandFailure.USAGE);
        boolean answered = false;
        for (var endpoint : connection.endpoints()) {
            if (!(endpoint instanceof Endpoint.Https)) {
                continue;
            }
            try {
                var presented =
                        Fingerprint.of(
                                connector.presentedBy(connection, endpoint, Timeouts.DEFAULT));
                if (presented.equals(wanted)) {
                    return;
                }
                answered = true;
                failure =
                        new CommandFailure(
                                Phrase.of(
                                        "command.accept.differs",
                                        connection.name(),
                                        presented.hex()));
            } catch (ClientException silent) {
                if (!answered) {
                    failure =
                            failure(invocation, new Opening.Failed(connection, Trouble.of(silent)));
                }
            }
        }
        throw failure;
    }

    private static CommandFailure failure(Invocation invocation, Opening opening) {
        return new CommandFailure(
                Phrase.verbatim(new OpeningTexts(invocation.messages()).of(opening)));
    }
}
