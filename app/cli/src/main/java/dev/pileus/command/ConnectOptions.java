package dev.pileus.command;

import dev.pileus.model.backup.job.JobAccess;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.connections.ClusterMarks;
import dev.pileus.model.connections.CommandLineLogin;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.Target;
import dev.pileus.model.fleet.FleetEntry;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options that name a cluster, as a picocli mixin. Its methods block, and throw
/// [CommandFailure] if the cluster cannot be found or opened.
public final class ConnectOptions {
    @Option(
            names = "--connect",
            paramLabel = "TARGET",
            converter = TargetText.class,
            order = -3,
            description =
                    "a saved connection, a remote of the incus or lxc client, https://HOST:PORT, ssh://USER@HOST or unix:PATH")
    private @Nullable Target target;

    @Mixin private final RouteOption via = new RouteOption();

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            order = 800,
            description = "become trusted with this token first, and save the connection")
    private @Nullable String token;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            order = 801,
            description = "read the passphrase of the client key from this file")
    private @Nullable Path passphraseFile;

    /// Returns the options with which a schedule was set up.
    static ConnectOptions of(JobAccess access) {
        var options = new ConnectOptions();
        options.adopt(access);
        return options;
    }

    void adopt(JobAccess access) {
        target = access.parsedTarget();
        via.route = access.route().map(Route::parse).orElse(null);
        passphraseFile = access.passphraseFile().map(Path::of).orElse(null);
    }

    Optional<Path> passphraseFile() {
        return Optional.ofNullable(passphraseFile);
    }

    /// Returns the cluster that `--connect` names; empty if the option is not given.
    public Optional<Target> target() {
        return Optional.ofNullable(target);
    }

    /// Returns the connection settings of the cluster without contacting it.
    public SavedConnection resolve(Invocation invocation) {
        return found(invocation, via.resolving(connector(invocation, book(invocation))), required())
                .connection();
    }

    /// Returns the identity of the cluster without contacting it.
    ClusterIdentity lastCluster(Invocation invocation) {
        var connector = via.resolving(connector(invocation, book(invocation)));
        return connector.lastCluster(found(invocation, connector, required()).connection());
    }

    /// Opens the cluster for a command that may change it. The connection has the production and
    /// read-only marks of all saved connections to that cluster. The caller closes it.
    public ConnectedCluster open(Invocation invocation) {
        return open(invocation, required());
    }

    /// Opens the cluster for a command that may change it, using `otherwise` if `--connect` is not
    /// given. The caller closes it.
    public ConnectedCluster open(Invocation invocation, Target otherwise) {
        var cluster = connect(invocation, target().orElse(otherwise));
        var connection = cluster.connection();
        connection.mark(new ClusterMarks(cluster.book(), cluster.connector()).of(connection));
        // Records the cluster before the command changes its certificate or its members.
        var _ = connection.cluster();
        new HistoryFolder(invocation.directory())
                .recordWork(connection, ClusterImage::nothing, invocation.clock());
        return cluster;
    }

    /// Opens the cluster read-only, without looking up the production and read-only marks of other
    /// saved connections to it. The caller closes it.
    public ConnectedCluster openToRead(Invocation invocation) {
        var cluster = connect(invocation, required());
        var connection = cluster.connection();
        connection.mark(new ConnectionMark(connection.mark().purpose(), true));
        return cluster;
    }

    /// Opens the cluster read-only even if no server answers, unless a token has to be redeemed.
    /// The caller closes it.
    ConnectedCluster openUnanswered(Invocation invocation) {
        if (token != null) {
            return openToRead(invocation);
        }
        var book = book(invocation);
        var connector = connector(invocation, book);
        var saved = found(invocation, via.resolving(connector), required()).connection();
        unlockKeys(new CommandLineLogin(connector, book), List.of(saved));
        var routed = via.applyTo(connector, saved);
        // Without a pin, the address may lead to a cluster that this computer has not seen there.
        var connection =
                saved.pin().isEmpty() && routed.open(saved) instanceof Opening.Opened(var answered)
                        ? answered
                        : opened(invocation, routed.openUnanswered(saved));
        connection.mark(new ConnectionMark(saved.mark().purpose(), true));
        return new ConnectedCluster(connection, "", connector, book);
    }

    boolean hasToken() {
        return token != null;
    }

    boolean concernsOneCluster() {
        return target != null || token != null || via.isGiven();
    }

    /// Unlocks the client keys that `--passphrase-file` fits, if it is given.
    void unlock(CommandLineLogin login, List<FleetEntry> entries) {
        var connections =
                entries.stream()
                        .flatMap(entry ->
                                entry instanceof FleetEntry.Usable usable
                                        ? Stream.of(usable.connection())
                                        : Stream.empty())
                        .toList();
        unlockKeys(login, connections);
    }

    private void unlockKeys(CommandLineLogin login, List<SavedConnection> connections) {
        if (passphraseFile == null) {
            return;
        }
        try {
            login.unlockAll(connections, passphraseFile);
        } catch (CommandLineLogin.LoginException failed) {
            throw new CommandFailure(failed.words());
        }
    }

    private Target required() {
        return target().orElseThrow(() ->
                new CommandFailure(Phrase.of("command.noTarget"), CommandFailure.USAGE));
    }

    private ConnectedCluster connect(Invocation invocation, Target wanted) {
        var book = book(invocation);
        var connector = connector(invocation, book);
        var found = found(invocation, via.resolving(connector), wanted);
        Opening opening;
        try {
            opening =
                    new CommandLineLogin(via.applyTo(connector, found.connection()), book)
                            .open(
                                    found.connection(),
                                    Optional.ofNullable(token),
                                    Optional.ofNullable(passphraseFile));
        } catch (CommandLineLogin.LoginException failed) {
            throw new CommandFailure(failed.words());
        }
        var shutdown = ShutdownNote.behind(opening, connector, invocation.directory());
        if (shutdown.isPresent()) {
            throw new CommandFailure(ShutdownNote.explain(shutdown.get(), opening));
        }
        var connection = opened(invocation, opening);
        var remote =
                found.origin() == Resolution.Origin.STOCK_REMOTE ? found.connection().name() : "";
        return new ConnectedCluster(connection, remote, connector, book);
    }

    private static ClusterConnection opened(Invocation invocation, Opening opening) {
        if (opening instanceof Opening.Opened(var connection)) {
            return connection;
        }
        throw new CommandFailure(
                Phrase.verbatim(new OpeningTexts(invocation.messages()).of(opening)));
    }

    static Resolution.Found found(Invocation invocation, Connector connector, Target wanted) {
        var resolution = connector.find(wanted);
        if (resolution instanceof Resolution.Found found) {
            return found;
        }
        throw new CommandFailure(
                Phrase.verbatim(new OpeningTexts(invocation.messages()).of(resolution)));
    }

    static ConnectionBook book(Invocation invocation) {
        try {
            var book = ConnectionBook.in(invocation.directory());
            book.notices().forEach(invocation::warn);
            return book;
        } catch (IOException unreadable) {
            throw new CommandFailure(
                    Phrase.of(
                            "command.noConnections",
                            invocation.directory().toString(),
                            unreadable.toString()));
        }
    }

    static Connector connector(Invocation invocation, ConnectionBook book) {
        var own =
                new OwnIdentity(
                        invocation.directory(),
                        new ClientCertificates(invocation.clock(), new SecureRandom()),
                        ConsoleProcess.current().owner());
        return new Connector(book, invocation.environment().remotes(), own, invocation.clock());
    }

    static final class TargetText implements ITypeConverter<Target> {
        @Override
        public Target convert(String text) {
            try {
                return Target.parse(text);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
        }
    }
}
