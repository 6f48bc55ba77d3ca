package dev.pileus.model.rolling.state;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.Retry;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.hosts.ClusterKey;
import dev.pileus.model.hosts.RunAccess;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// Stores the newest rolling maintenance of one cluster, in the folder `rolling` of the console's
/// configuration directory. Failures are [RefusedException]s.
public final class RunStore {

    /// Tries several times, since another console takes the lock briefly to test whether the run is
    /// being executed.
    private static final Retry WHILE_LOCKED = Retry.every(Duration.ofMillis(50)).times(5);

    private final Path folder;
    private final ClusterKey cluster;

    public RunStore(Path folder, ClusterKey cluster) {
        this.folder = folder.toAbsolutePath().normalize();
        this.cluster = cluster;
    }

    public static RunStore of(Path directory, ClusterConnection connection) {
        var folder = directory.resolve(RunAccess.FOLDER);
        return new RunStore(folder, ClusterKey.in(folder, connection.cluster()));
    }

    public Path file() {
        return folder.resolve(cluster.name() + ".json");
    }

    public Optional<RunState> load() {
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
    public void save(RunState state) {
        try {
            json().write(state);
        } catch (IOException failed) {
            throw unwritable(file(), failed);
        }
    }

    public Path saveBackup(String run, String dump) {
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
    public WriterLock lock() {
        return tryLock(WHILE_LOCKED)
                .orElseThrow(() -> refused(Phrase.of("rollingrun.refused.locked")));
    }

    /// Returns whether a console holds the run's lock. Creates no lock file if there was never a
    /// run.
    public boolean isLocked() {
        if (Files.notExists(json().lockFile())) {
            return false;
        }
        var lock = tryLock(Retry.immediately(1));
        lock.ifPresent(WriterLock::close);
        return lock.isEmpty();
    }

    private JsonFile<RunState> json() {
        return new JsonFile<>(file(), RunFile.FORMAT, folder.resolve(cluster.name() + ".lock"));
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
        return new RefusedException(why);
    }
}
