package dev.pileus.database.sqlite;

import dev.pileus.database.Batch;
import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Rows;
import dev.pileus.database.WriteOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/// One SQLite file: a single writer, any number of readers that do not block it (WAL). Safe for use
/// by many threads.
///
/// Ordinary refusals (constraints, row counts) are [WriteOutcome]s; when the disk or the file
/// itself fails, a [DatabaseException] is thrown and nothing of the group is kept.
public final class SqliteFile implements AutoCloseable {
    private static final int IDLE_READERS = 8;

    /// The default time limit of a read. The engine's own queries take less than a second; the
    /// limit keeps user-supplied SQL from occupying a processor indefinitely.
    public static final Duration LONGEST_READ = Duration.ofSeconds(30);

    /// The time limit for the trial run of a batch on a temporary copy. Short, because a running
    /// write blocks all other writes.
    private static final Duration LONGEST_WRITE = Duration.ofSeconds(2);

    // The statement that begins a write transaction. Transactions are explicit, because the
    // driver's commit would immediately begin the next one.
    private static final String BEGIN = "BEGIN IMMEDIATE";

    private final Path path;
    private final Connection writer;
    private final StatementCache writes;
    private final TouchedTables touched;
    private final ReentrantLock writing = new ReentrantLock();
    private final AtomicLong rehearsals = new AtomicLong();
    private final Deque<Reading> readers = new ArrayDeque<>();
    private boolean closed;

    private SqliteFile(Path path, Connection writer, TouchedTables touched) {
        this.path = path;
        this.writer = writer;
        this.writes = new StatementCache(writer);
        this.touched = touched;
    }

    /// Opens the file, or creates it.
    ///
    /// @throws DatabaseException if it is no intact SQLite database; it is left as it is
    public static SqliteFile open(Path path) {
        var writer = SqliteConnections.writer(path);
        try {
            return new SqliteFile(path, writer, TouchedTables.of(writer));
        } catch (SQLException e) {
            SqliteConnections.close(writer);
            throw new DatabaseException("cannot watch " + path, e);
        }
    }

    public Path path() {
        return path;
    }

    /// Runs a query in one read transaction, with the default time limit of 30 seconds.
    public <T> T read(Query<T> query) {
        return read(query, LONGEST_READ);
    }

    /// Runs a query in one read transaction.
    ///
    /// @param longest the time after which the query is aborted
    /// @throws DatabaseException if the query fails or is aborted
    public <T> T read(Query<T> query, Duration longest) {
        var reading = borrow();
        var connection = reading.cache().connection();
        try {
            reading.limit().begin(longest);
            connection.setAutoCommit(false);
            try {
                return query.ask(
                        (sql, arguments) -> Statements.select(reading.cache(), sql, arguments));
            } catch (DatabaseException e) {
                // Discards the connection, whatever state a failed statement left. A refusal by the
                // query's own code keeps it, since a new one must read the whole schema.
                SqliteConnections.close(connection);
                throw e;
            } finally {
                if (!connection.isClosed()) {
                    connection.rollback();
                    giveBack(reading);
                }
            }
        } catch (SQLException e) {
            SqliteConnections.close(connection);
            throw new DatabaseException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    /// Applies each batch whole or not at all, all of them in one transaction.
    ///
    /// @param closing runs after them in the same transaction and must succeed: bookkeeping, which
    ///   may depend on their outcomes
    public Group apply(List<Batch> batches, Function<List<WriteOutcome>, Batch> closing) {
        writing.lock();
        try {
            touched.clear();
            Statements.execute(writer, BEGIN);
            var outcomes = new ArrayList<WriteOutcome>(batches.size());
            for (var batch : batches) {
                outcomes.add(Statements.apply(writes, batch, touched::executed));
            }
            var tables = touched.tables(writes);
            close(closing.apply(outcomes));
            return new Group(outcomes, tables);
        } catch (SQLException e) {
            rollback(e);
            throw new DatabaseException("cannot write " + path + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            rollback(e);
            throw e;
        } finally {
            writing.unlock();
        }
    }

    /// Runs a multi-statement script atomically, for schema changes. The closing batch runs in the
    /// same transaction, even if the script is rolled back, and must succeed.
    public WriteOutcome script(String sql, Batch closing) {
        writing.lock();
        try {
            Statements.execute(writer, BEGIN);
            var outcome = Statements.script(writer, sql);
            close(closing);
            return outcome;
        } catch (SQLException e) {
            rollback(e);
            throw new DatabaseException("cannot change the schema of " + path, e);
        } catch (RuntimeException e) {
            rollback(e);
            throw e;
        } finally {
            writing.unlock();
        }
    }

    /// Writes a complete, consistent copy of the database file without blocking readers or the
    /// writer. Row ids are kept.
    public void backup(Path target) {
        SqliteBackup.copy(path, target);
    }

    /// Runs a single query without arguments, such as `PRAGMA user_version`.
    public Rows ask(String sql) {
        return read(reader -> reader.select(sql));
    }

    @Override
    public void close() {
        writing.lock();
        try {
            synchronized (readers) {
                closed = true;
                readers.forEach(reading -> SqliteConnections.close(reading.cache().connection()));
                readers.clear();
            }
            SqliteConnections.close(writer);
        } finally {
            writing.unlock();
        }
    }

    private void close(Batch closing) throws SQLException {
        switch (Statements.apply(writes, closing)) {
            case WriteOutcome.Applied applied -> {}
            case WriteOutcome other ->
                    throw new DatabaseException("cannot keep the books of " + path + ": " + other);
        }
        Statements.execute(writer, "COMMIT");
    }

    /// Applies a batch to a temporary copy of the file, to check that it terminates. The outcome is
    /// discarded.
    ///
    /// @throws DatabaseException if it takes more than 2 seconds, or the copy fails
    public void rehearse(Batch batch) {
        var copy = path.resolveSibling("rehearsal-" + rehearsals.incrementAndGet() + ".db");
        try {
            backup(copy);
            var connection = SqliteConnections.writer(copy);
            try {
                TimeLimit.on(connection).begin(LONGEST_WRITE);
                Statements.apply(new StatementCache(connection), batch);
            } finally {
                SqliteConnections.close(connection);
            }
        } catch (SQLException e) {
            throw new DatabaseException("it takes too long, or fails: " + e.getMessage(), e);
        } finally {
            SqliteBackup.delete(copy);
        }
    }

    private Reading borrow() {
        synchronized (readers) {
            if (closed) {
                throw new DatabaseException(path + " is closed");
            }
            var idle = readers.poll();
            if (idle != null) {
                return idle;
            }
        }
        return Reading.of(path);
    }

    private void giveBack(Reading reading) {
        synchronized (readers) {
            if (!closed && readers.size() < IDLE_READERS) {
                readers.push(reading);
                return;
            }
        }
        SqliteConnections.close(reading.cache().connection());
    }

    private void rollback(Exception cause) {
        try {
            Statements.execute(writer, "ROLLBACK");
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    private record Reading(StatementCache cache, TimeLimit limit) {
        static Reading of(Path path) {
            var connection = SqliteConnections.reader(path);
            return new Reading(new StatementCache(connection), TimeLimit.on(connection));
        }
    }

    /// The result of applying a group of batches in one transaction.
    ///
    /// @param outcomes in the order of the batches
    /// @param tables those whose rows the batches may have changed
    public record Group(List<WriteOutcome> outcomes, Set<String> tables) {
        public Group {
            outcomes = List.copyOf(outcomes);
            tables = Set.copyOf(tables);
        }
    }

    /// Aborts the statements of one connection after a deadline.
    private static final class TimeLimit extends ProgressHandler {
        /// The number of SQLite virtual machine instructions between two checks of the deadline;
        /// they take a few milliseconds.
        private static final int STEPS = 100_000;

        private volatile long end;

        private TimeLimit() {}

        static TimeLimit on(Connection connection) {
            var limit = new TimeLimit();
            limit.begin(Duration.ofDays(1));
            try {
                ProgressHandler.setHandler(connection, STEPS, limit);
                return limit;
            } catch (SQLException e) {
                throw new DatabaseException("cannot limit a connection: " + e.getMessage(), e);
            }
        }

        /// Sets the deadline to the given duration from the current time.
        void begin(Duration duration) {
            end = System.nanoTime() + duration.toNanos();
        }

        @Override
        protected int progress() {
            return System.nanoTime() - end > 0 ? 1 : 0;
        }
    }

    /// Copies live databases with SQLite's backup, not `VACUUM INTO`: that may renumber row ids.
    private static final class SqliteBackup {
        private SqliteBackup() {}

        static void delete(Path copy) {
            try {
                for (var ending : List.of("", "-wal", "-shm", "-journal")) {
                    Files.deleteIfExists(copy.resolveSibling(copy.getFileName() + ending));
                }
            } catch (IOException e) {
                throw new DatabaseException("cannot delete " + copy + ": " + e.getMessage(), e);
            }
        }

        static void copy(Path source, Path target) {
            var connection = SqliteConnections.reader(source);
            try {
                var code =
                        connection
                                .unwrap(SQLiteConnection.class)
                                .getDatabase()
                                .backup("main", target.toString(), null);
                if (code != SQLiteErrorCode.SQLITE_OK.code) {
                    throw new DatabaseException(
                            "cannot back up %s to %s: %s"
                                    .formatted(source, target, SQLiteErrorCode.getErrorCode(code)));
                }
            } catch (SQLException e) {
                throw new DatabaseException("cannot back up " + source + " to " + target, e);
            } finally {
                SqliteConnections.close(connection);
            }
        }
    }

    /// Extracts the native library from the driver's jar. The driver itself would unpack it into
    /// `/tmp`, compare it byte by byte, and leave it there after a kill.
    public static final class SqliteLibrary {
        private SqliteLibrary() {}

        /// Unpacks the library for this process. Must be called before the first database is
        /// opened.
        ///
        /// @param folder an empty one
        public static void unpack(Path folder) throws IOException {
            var name = LibraryLoaderUtil.getNativeLibName();
            var resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name;
            try (var library = SQLiteJDBCLoader.class.getResourceAsStream(resource)) {
                if (library != null) { // else the driver says for which systems it has one
                    Files.copy(library, folder.resolve(name));
                    System.setProperty("org.sqlite.lib.path", folder.toString());
                }
            }
        }
    }
}
