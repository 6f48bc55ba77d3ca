package dev.pileus.model.history;

import dev.pileus.api.Certificate;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Sha256;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SavedConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the history file of a cluster. A cluster is identified by its certificate and, since that
/// can be replaced, by the certificates of its members; a restricted client sees less than an
/// administrator, and has a file of its own. Small files in `names` map each of these identifiers,
/// and the addresses of connections, to the history file. All methods block.
public final class HistoryFolder {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFolder.class);

    private final Path folder;

    /// Creates the accessor for the `history` folder of the configuration directory.
    ///
    /// @param configuration the console's configuration directory
    public HistoryFolder(Path configuration) {
        folder = configuration.resolve("history");
    }

    /// Returns the history store of a cluster, found by the certificates in `image`, which must
    /// already hold the server information. The history file need not exist.
    public HistoryStore of(ClusterImage image) {
        var names = names(image);
        return store(first(names.stream()).orElse(digest(names.getFirst())));
    }

    /// Returns the history that was last recorded through a connection, or for its pinned
    /// certificate, without reaching the cluster.
    public Optional<HistoryStore> find(SavedConnection connection) {
        var pinned = connection.pin().map(pin -> certificate(pin.hex(), ""));
        // A history may have been recorded before the certified name was.
        var others = pinned.map(Stream::of).orElseGet(() -> addresses(connection, ""));
        return first(Stream.concat(addresses(connection), others)).map(this::store);
    }

    /// Adds the rolling maintenance, the repairs and the failed plans of a connection to the
    /// cluster's history, if this computer has one. Does not block.
    ///
    /// @param image returns the newest state of the cluster, or [ClusterImage#nothing]
    public void recordWork(
            ClusterConnection connection, Supplier<ClusterImage> image, InstantSource time) {
        connection
                .workEvents()
                .subscribe(event -> {
                    var now = image.get();
                    storeOf(connection, now)
                            .ifPresent(store ->
                                    new WorkRecorder(store.file(), now)
                                            .record(event, time.instant()));
                });
    }

    private Optional<HistoryStore> storeOf(ClusterConnection connection, ClusterImage image) {
        var name = certificate(connection.server().environment().certificateFingerprint(), "");
        return image.isRead()
                ? Optional.of(of(image))
                : find(connection.connection()).or(() -> lookUp(name).map(this::store));
    }

    /// Maps the cluster's current identifiers (its certificates) and the connection's addresses to
    /// the history file. A failure is only logged, since the recorder reports a folder that cannot
    /// be written.
    public void remember(HistoryStore store, ClusterImage image, SavedConnection connection) {
        var id = String.valueOf(store.path().getFileName()).replace(".db", "");
        try {
            for (var name : names(image)) {
                if (lookUp(name).isEmpty()) {
                    DurableFiles.writePrivate(file(name), id);
                }
            }
            for (var name : addresses(connection).limit(8).toList()) {
                if (!lookUp(name).equals(Optional.of(id))) {
                    DurableFiles.writePrivate(file(name), id);
                }
            }
        } catch (IOException unwritable) {
            LOG.warn("The names of a history were not saved: {}", unwritable.toString());
        }
    }

    /// Returns the identifiers by which a cluster's history file is found; they change with the
    /// cluster's certificate and its members.
    public static List<String> names(ClusterImage image) {
        var server = image.server();
        var client = image.isRestricted() ? server.authUserName() + " restricted" : "";
        var own = certificate(server.environment().certificateFingerprint(), client);
        var members =
                image.certificates().stream()
                        .filter(one -> one.type().equals("server"))
                        .map(Certificate::fingerprint)
                        .sorted()
                        .toList();
        return members.size() < 2 ? List.of(own) : List.of(own, "members " + members + client);
    }

    private static String certificate(String fingerprint, String client) {
        return "certificate " + fingerprint + " " + client;
    }

    private static Stream<String> addresses(SavedConnection connection) {
        return addresses(
                connection,
                connection.pin().map(one -> one.hex()).orElse(connection.authority().serverName()));
    }

    /// Qualifies the addresses by a fingerprint or a certified name, since private ones repeat.
    private static Stream<String> addresses(SavedConnection connection, String server) {
        return connection.endpoints().stream()
                .map(endpoint ->
                        "address " + endpoint + " " + server + " " + connection.identity());
    }

    private Optional<String> first(Stream<String> names) {
        return names.flatMap(name -> lookUp(name).stream()).findFirst();
    }

    private Optional<String> lookUp(String name) {
        try {
            return Optional.of(LimitedInput.smallText(file(name)).strip())
                    .filter(id -> id.matches("[0-9a-f]{16}"));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private Path file(String name) {
        return folder.resolve("names").resolve(digest(name));
    }

    private HistoryStore store(String id) {
        return new HistoryStore(folder.resolve(id + ".db"));
    }

    private static String digest(String name) {
        return Sha256.hex(name.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}
