package dev.pileus.database.local;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.Query;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.migration.Migrations;
import dev.pileus.database.sqlite.SqliteFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// A member-local database: one SQLite file, not replicated. Reads always see the latest write.
public final class LocalDatabase implements Database {
    private final SqliteFile file;
    private final List<TableListener> listeners = new CopyOnWriteArrayList<>();

    private LocalDatabase(SqliteFile file) {
        this.file = file;
    }

    /// Opens or creates the file and migrates it to the newest schema version.
    ///
    /// @throws DatabaseException if the file is damaged or newer than this program; it is not
    ///   modified
    public static LocalDatabase open(Path path, Migrations migrations) {
        var file = SqliteFile.open(path);
        try {
            migrations.migrate(file);
            return new LocalDatabase(file);
        } catch (DatabaseException e) {
            file.close();
            throw e;
        }
    }

    /// Opens an existing file for a repair, without migrating it.
    ///
    /// @throws DatabaseException if the file is missing or damaged
    public static LocalDatabase existing(Path path) {
        if (!Files.isRegularFile(path)) {
            throw new DatabaseException("there is no database " + path);
        }
        return new LocalDatabase(SqliteFile.open(path));
    }

    @Override
    public <T> T read(Query<T> query) {
        return file.read(query);
    }

    @Override
    public <T> T readStale(Query<T> query) {
        return file.read(query);
    }

    @Override
    public <T> T readLatest(Query<T> query) {
        return file.read(query);
    }

    @Override
    public void catchUp(Duration timeout) {
        // Does nothing: a local file has no remote writes to wait for.
    }

    @Override
    public WriteOutcome write(Batch batch) {
        var group = file.apply(List.of(batch), outcomes -> Batch.empty());
        publish(group.tables());
        return group.outcomes().getFirst();
    }

    @Override
    public void rehearse(Batch batch) {
        file.rehearse(batch);
    }

    @Override
    public ChangeSubscription watch(TableListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        file.close();
    }

    private void publish(Set<String> tables) {
        for (var listener : listeners) {
            if (listener.tables().stream().anyMatch(tables::contains)) {
                listener.changed();
            }
        }
    }
}
