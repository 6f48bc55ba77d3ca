package dev.pileus.model.rolling;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Retry;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Route;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the newest rolling maintenance of one cluster, in the folder `rolling` of the console's
/// configuration directory. Failures are [RollingRunner.RefusedException]s.
final class RunStore {
    private static final Logger LOG = LoggerFactory.getLogger(RunStore.class);

    /// Tries several times, since another console takes the lock briefly to test whether the run is
    /// being executed.
    private static final Retry WHILE_LOCKED = Retry.every(Duration.ofMillis(50)).times(5);

    private final Path folder;
    private final String cluster;
    private final Optional<Path> alias;

    /// Creates the store whose files are named after the key `cluster`.
    ///
    /// @param alias a file in which the key is recorded, so that it can be found by the
    ///   connection's address
    RunStore(Path folder, String cluster, Optional<Path> alias) {
        this.folder = folder.toAbsolutePath().normalize();
        this.cluster = cluster;
        this.alias = alias;
    }

    /// Returns a cluster's store, keyed by its certificate fingerprint. Members that wait for an
    /// update do not report it, so the pinned fingerprint or the connection's address is the
    /// fallback.
    static RunStore of(Path directory, ClusterConnection connection) {
        var folder = directory.resolve("rolling");
        var address = connection.connection().endpoints().getFirst() + network(connection.route());
        var name = UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8));
        var alias = folder.resolve(name + ".cluster");
        var key =
                Optional.of(connection.server().environment().certificateFingerprint())
                        .filter(RunStore::isKey)
                        .or(() -> connection.connection().pin().map(Fingerprint::hex))
                        .or(() -> aliased(alias))
                        .orElse(name.toString());
        return new RunStore(folder, key, Optional.of(alias));
    }

    /// Distinguishes the networks in which a private address may repeat.
    private static String network(Route route) {
        return switch (route) {
            case Route.Bastion(var host) -> " " + host;
            case Route.Proxy proxy -> " " + proxy;
            case Route.Environment _, Route.Direct _, Route.MemberSocket _ -> "";
        };
    }

    private static boolean isKey(String text) {
        return text.matches("[0-9a-f]{1,128}");
    }

    private static Optional<String> aliased(Path alias) {
        try {
            return Optional.of(LimitedInput.smallText(alias)).filter(RunStore::isKey);
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    Path file() {
        return folder.resolve(cluster + ".json");
    }

    Path hostFile() {
        return folder.resolveSibling("hosts").resolve(cluster + ".json");
    }

    /// Returns the request of the saved run. Unlike [#load], it leaves a damaged file where it is.
    Optional<RollingRequest> lastRequest() {
        return json().readIfUsable().map(RunState::request);
    }

    Optional<RunState> load() {
        try {
            return readOrSetAside();
        } catch (NewerException newer) {
            throw refused(Phrase.of("rollingrun.file.newer", file().toString()));
        } catch (IOException failed) {
            throw refused(
                    Phrase.of(
                            "rollingrun.file.unreadable",
                            file().toString(),
                            ErrorTexts.plain(failed)));
        }
    }

    private Optional<RunState> readOrSetAside() throws IOException {
        try {
            return json().read();
        } catch (DamagedException damaged) {
            var copy = DamagedFiles.setAside(file());
            throw refused(Phrase.of("rollingrun.file.damaged", copy.toString()));
        }
    }

    /// Returns once the state is on the disk.
    void save(RunState state) {
        try {
            json().write(state);
        } catch (IOException failed) {
            throw unwritable(file(), failed);
        }
    }

    Path saveBackup(String run, String dump) {
        var file = folder.resolve("database-" + run + ".sql");
        try {
            DurableFiles.writePrivate(file, dump);
        } catch (IOException failed) {
            throw unwritable(file, failed);
        }
        return file;
    }

    /// Takes the lock that entitles one console to execute the run, and fails if another console on
    /// this computer has it.
    WriterLock lock() {
        var lock =
                tryLock(WHILE_LOCKED)
                        .orElseThrow(() -> refused(Phrase.of("rollingrun.refused.locked")));
        rememberKey();
        return lock;
    }

    /// Records the key under the connection's address, for when the cluster cannot tell it.
    void rememberKey() {
        alias.filter(file -> !aliased(file).equals(Optional.of(cluster))).ifPresent(this::remember);
    }

    private void remember(Path file) {
        try {
            DurableFiles.writePrivate(file, cluster);
        } catch (IOException failed) {
            LOG.warn("Cannot write {}", file, failed);
        }
    }

    /// Returns whether a console holds the run's lock. Creates no lock file if there was never a
    /// run.
    boolean isLocked() {
        if (Files.notExists(json().lockFile())) {
            return false;
        }
        var lock = tryLock(Retry.immediately(1));
        lock.ifPresent(WriterLock::close);
        return lock.isEmpty();
    }

    private JsonFile<RunState> json() {
        return new JsonFile<>(file(), RunFile.FORMAT, folder.resolve(cluster + ".lock"));
    }

    private Optional<WriterLock> tryLock(Retry attempts) {
        try {
            DurableFiles.closeDirectory(file());
            return json().lock(attempts);
        } catch (IOException failed) {
            throw unwritable(json().lockFile(), failed);
        }
    }

    private static RuntimeException unwritable(Path file, IOException failure) {
        return refused(
                Phrase.of(
                        "rollingrun.file.unwritable", file.toString(), ErrorTexts.plain(failure)));
    }

    private static RuntimeException refused(Phrase why) {
        return new RollingRunner.RefusedException(why);
    }
}
