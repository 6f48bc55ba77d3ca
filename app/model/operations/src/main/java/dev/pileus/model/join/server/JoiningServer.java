package dev.pileus.model.join.server;

import dev.pileus.api.Server;
import dev.pileus.base.IpLiterals;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Names a server that belongs to no cluster yet. All methods block, and throw a [FailedException]
/// if it cannot be opened.
///
/// @param connection the path of a socket, or anything that `--connect` takes
/// @param certificate the fingerprint that it presents until it has joined
public record JoiningServer(String connection, String certificate) {

    /// Asks a server for its fingerprint.
    ///
    /// @param token a trust token of that server, with which the console becomes trusted first; may
    ///   be empty. With it, `connection` may be empty.
    public static JoiningServer identify(String connection, String token, Sources sources) {
        var unknown = new JoiningServer(connection.strip(), "");
        try (var opened =
                token.isBlank() ? unknown.open(sources) : unknown.redeem(token, sources)) {
            var place =
                    token.isBlank() ? unknown.connection : opened.api().firstEndpoint().toString();
            return new JoiningServer(place, opened.server().environment().certificateFingerprint());
        }
    }

    /// Opens the server; the caller closes it. A socket opens whichever daemon listens on it.
    public ClusterConnection open(Sources sources) {
        var found = find(sources);
        var saved = found.connection();
        if (isPinnedElsewhere(found)) {
            return opened(
                    beside(sources)
                            .open(atAddress(sources).pinned(Fingerprint.parse(certificate))));
        }
        if (saved.mark().readOnly()) {
            throw new FailedException(Phrase.of("join.here.readOnly", saved.name()));
        }
        var connector =
                found.origin() == Resolution.Origin.NEW_ADDRESS
                        ? beside(sources)
                        : sources.connector();
        return opened(connector.open(saved));
    }

    /// Opens the server to change it, unless it has become another one or has joined.
    public ClusterConnection openStandalone(Sources sources) {
        var opened = open(sources);
        if (!isStandalone(opened.server())) {
            opened.close();
            throw new FailedException(Phrase.of("joining.server.changed", connection));
        }
        return opened;
    }

    /// Returns whether an answer is that of this server, with its own certificate and database.
    public boolean isStandalone(Server answer) {
        return !answer.environment().serverClustered()
                && answer.environment().certificateFingerprint().equals(certificate);
    }

    /// Returns the address or socket at which the console reaches the server.
    public Endpoint endpoint(Sources sources) {
        return target(sources) instanceof Target.Address(var typed)
                ? typed
                : find(sources).connection().endpoints().getFirst();
    }

    /// A new host often has a dead member's address, which the cluster's saved connection still
    /// lists.
    private boolean isPinnedElsewhere(Resolution.Found found) {
        var saved = found.connection();
        return !certificate.isEmpty()
                && saved.endpoints().getFirst() instanceof Endpoint.Https
                && saved.pin().filter(pin -> pin.hex().equals(certificate)).isEmpty();
    }

    private ClusterConnection redeem(String token, Sources sources) {
        var named =
                Connector.connection(token)
                        .orElseThrow(
                                () -> new FailedException(Phrase.of("joining.server.badToken")));
        return opened(
                beside(sources)
                        .openWithToken(connection.isEmpty() ? named : atAddress(sources), token));
    }

    private SavedConnection atAddress(Sources sources) {
        return new SavedConnection(
                connection,
                List.of(endpoint(sources)),
                Optional.empty(),
                new IdentityChoice.Own(),
                "");
    }

    /// Returns a connector that takes the cluster's proxy or bastion.
    private static Connector beside(Sources sources) {
        return sources.connector().via(Route.beside(sources.connection().api().route()));
    }

    private Resolution.Found find(Sources sources) {
        var resolution = sources.connector().find(target(sources));
        if (resolution instanceof Resolution.Found found) {
            return found;
        }
        throw unopened(texts -> texts.of(resolution));
    }

    private Target target(Sources sources) {
        if (sources.book().named(connection).isPresent()) {
            return new Target.Name(connection);
        }
        if (IpLiterals.parse(connection).isPresent()) {
            return new Target.Address(new Endpoint.Https(connection, HostAddress.DEFAULT_PORT));
        }
        try {
            if (connection.matches("[^/:]+@[^/]+")) {
                return Target.parse("ssh://" + connection);
            }
            return Target.parse(connection.startsWith("/") ? "unix:" + connection : connection);
        } catch (IllegalArgumentException malformed) {
            throw new FailedException(Phrase.of("joining.server.malformed"));
        }
    }

    private static ClusterConnection opened(Opening opening) {
        return switch (opening) {
            case Opening.Opened(var opened) -> opened;
            case Opening.CertificateUnknown _, Opening.CertificateChanged _, Opening.NotTrusted _ ->
                    throw new FailedException(Phrase.of("joining.server.untrusted"));
            default -> throw unopened(texts -> texts.of(opening));
        };
    }

    private static FailedException unopened(Function<OpeningTexts, String> why) {
        return new FailedException(
                Phrase.of(
                        "joining.server.unopened",
                        new Phrase.Told(messages -> why.apply(new OpeningTexts(messages)))));
    }
}
