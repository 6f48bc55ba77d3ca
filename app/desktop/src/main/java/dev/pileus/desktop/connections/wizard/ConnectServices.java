package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.fleet.RunningSandbox;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The dependencies needed to open and save connections.
///
/// @param remotes reads the remotes of the stock clients; performs file I/O
/// @param imageRemotes reads their image remotes; performs file I/O
/// @param sandbox finds the socket of the running sandbox; performs file I/O
/// @param self this console's name in the servers' trust stores
public record ConnectServices(
        Connector connector,
        ConnectionBook book,
        OwnIdentity own,
        Supplier<FoundRemotes> remotes,
        Supplier<List<ImageRemote>> imageRemotes,
        Supplier<Optional<Path>> sandbox,
        InstantSource time,
        String self) {
    /// Creates the services for a configuration directory, with the remotes of this machine.
    ///
    /// @param directory of the console's configuration; need not exist
    public static ConnectServices in(Path directory, InstantSource time) throws IOException {
        return in(directory, time, () -> FoundRemotes.in(ClientEnvironment.real()))
                .withImageRemotes(() -> ImageRemotes.configuredIn(ClientEnvironment.real()))
                .withSandbox(RunningSandbox::ofThisUser);
    }

    /// Creates the services for a configuration directory, with the given source of remotes.
    public static ConnectServices in(
            Path directory, InstantSource time, Supplier<FoundRemotes> remotes) throws IOException {
        var self = ConsoleProcess.current().owner();
        var book = ConnectionBook.in(directory);
        var own =
                new OwnIdentity(directory, new ClientCertificates(time, new SecureRandom()), self);
        return new ConnectServices(
                new Connector(book, remotes, own, time),
                book,
                own,
                remotes,
                List::of,
                Optional::empty,
                time,
                self);
    }

    public ConnectServices withImageRemotes(Supplier<List<ImageRemote>> source) {
        return new ConnectServices(connector, book, own, remotes, source, sandbox, time, self);
    }

    private ConnectServices withSandbox(Supplier<Optional<Path>> source) {
        return new ConnectServices(connector, book, own, remotes, imageRemotes, source, time, self);
    }

    /// Returns the connector for a route that the user has chosen, or else for the saved routes.
    public Connector connector(Optional<Route> chosen) {
        return chosen.map(connector::via).orElse(connector);
    }

    IdentityFiles files(SavedConnection connection) {
        return switch (connection.identity()) {
            case IdentityChoice.Own _, IdentityChoice.SignOn _ -> own.files();
            case IdentityChoice.Files(var files) -> files;
        };
    }

    /// Saves a connection with all member addresses, under a name that no other cluster uses.
    public void remember(ClusterConnection cluster) throws IOException {
        book.remember(cluster);
    }

    /// Saves the marks of an open connection, such as production or read-only. Of an already saved
    /// connection it changes nothing else, since the pinned certificate may have been replaced
    /// after it was opened.
    public void rememberMark(ClusterConnection cluster, String shownName) throws IOException {
        book.reload();
        if (!book.mark(new ConnectionNames(book).current(cluster, shownName), cluster.mark())) {
            remember(cluster);
        }
    }

    /// Pins a new cluster certificate; see [ConnectionBook#expect].
    public void expect(Fingerprint before, List<X509Certificate> now, ClusterConnection open)
            throws IOException {
        book.expect(before, now, open);
    }
}
