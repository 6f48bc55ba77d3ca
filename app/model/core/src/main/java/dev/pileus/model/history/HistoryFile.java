package dev.pileus.model.history;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.history.HistoryFault.Kind;
import dev.pileus.model.history.HistoryStore.Read;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.SQLiteOpenMode;

/// The SQLite file of a history: its format version, transactions and faults. It uses a rollback
/// journal, since a file with a write-ahead log cannot be read on a full or read-only disk.
final class HistoryFile {
    static final int VERSION = 1;

    /// The letters `PLHS`, which mark the file as a history.
    private static final int APPLICATION = 0x504c4853;

    private static final int BUSY_MILLIS = 15_000;

    /// The minimum free disk space in bytes for starting to record; with less, writing would fail
    /// again at once.
    private static final long ROOM = 256 << 10;

    private final Path path;
    private final AtomicBoolean foundDamaged = new AtomicBoolean();

    HistoryFile(Path path) {
        this.path = path.toAbsolutePath();
    }

    Path path() {
        return path;
    }

    Path beside(String ending) {
        return Path.of(path + ending);
    }

    boolean exists() {
        return Files.exists(path);
    }

    /// Returns whether a read has found the file damaged since the last call, and clears that flag.
    boolean takeDamage() {
        return foundDamaged.getAndSet(false);
    }

    <T> Optional<T> read(Read<T> query) throws HistoryFault {
        if (Files.notExists(path)) {
            return Optional.empty();
        }
        try (var database = connect()) {
            Sql.run(database, "PRAGMA query_only = 1");
            Sql.run(database, "BEGIN");
            return isBlank(database) ? Optional.empty() : Optional.of(query.from(database));
        } catch (SQLException failed) {
            if (Files.notExists(path)) {
                return Optional.empty();
            }
            throw noted(fault(failed, Kind.UNREADABLE));
        } catch (HistoryFault fault) {
            throw noted(fault);
        }
    }

    private HistoryFault noted(HistoryFault fault) {
        if (fault.kind() == Kind.DAMAGED) {
            foundDamaged.set(true);
        }
        return fault;
    }

    /// Runs a write transaction on a file that [#prepare] has set up. If it fails, closing the
    /// connection rolls it back.
    <T> T write(Read<T> work) throws HistoryFault {
        try (var database = connect()) {
            Sql.run(database, "BEGIN IMMEDIATE");
            isBlank(database);
            T result = work.from(database);
            Sql.run(database, "COMMIT");
            return result;
        } catch (SQLException failed) {
            throw fault(failed, Kind.UNWRITABLE);
        }
    }

    /// Creates the file if it is missing, and otherwise checks its version.
    ///
    /// @param verify whether to read all its pages in search of damage
    void prepare(boolean verify) throws HistoryFault {
        loadLibrary();
        try {
            if (Files.notExists(path)) {
                DurableFiles.writePrivate(path, "");
            }
        } catch (IOException failed) {
            throw unwritable(failed);
        }
        try (var database = connect()) {
            boolean blank = isBlank(database);
            if (isFull()) {
                throw new HistoryFault(Kind.FULL, path, "", null);
            }
            if (blank) {
                create(database);
            } else if (verify) {
                var verdict = Sql.list(database, "PRAGMA quick_check(1)", row -> row.getString(1));
                if (!verdict.getFirst().equals("ok")) {
                    throw new HistoryFault(Kind.DAMAGED, path, verdict.getFirst(), null);
                }
            }
        } catch (SQLException failed) {
            throw fault(failed, Kind.UNWRITABLE);
        }
    }

    private static void create(Connection database) throws SQLException {
        // Enables auto-vacuum, so that the file shrinks with each deletion.
        Sql.run(database, "PRAGMA auto_vacuum = FULL");
        Sql.run(database, "BEGIN IMMEDIATE");
        Sql.run(database, "PRAGMA application_id = " + APPLICATION);
        Sql.run(database, "PRAGMA user_version = " + VERSION);
        PeriodTable.create(database);
        EntryTable.create(database);
        KnownValues.create(database);
        Sql.run(database, "COMMIT");
    }

    /// Returns whether the file holds nothing yet; fails unless it holds a history of this version.
    private boolean isBlank(Connection database) throws SQLException, HistoryFault {
        long application = Sql.number(database, "PRAGMA application_id");
        long version = Sql.number(database, "PRAGMA user_version");
        if (application == APPLICATION && version > VERSION) {
            throw new HistoryFault(Kind.NEWER, path, "version " + version, null);
        }
        if (application == APPLICATION && version == VERSION) {
            return false;
        }
        if (Sql.number(database, "SELECT count(*) FROM sqlite_schema") > 0) {
            throw new HistoryFault(Kind.DAMAGED, path, "not a history", null);
        }
        return true;
    }

    /// Moves the file away with its journal, which would otherwise be applied to the next file.
    Path setAside() throws HistoryFault {
        try {
            var copy = DamagedFiles.setAside(path);
            if (Files.exists(beside("-journal"))) {
                Files.move(beside("-journal"), Path.of(copy + "-journal"));
            }
            foundDamaged.set(false);
            return copy;
        } catch (IOException failed) {
            throw unwritable(failed);
        }
    }

    /// Deletes the file, its journal and its damaged copies.
    void delete() throws HistoryFault {
        var folder = path.resolveSibling(".");
        if (Files.notExists(folder)) {
            return;
        }
        try (var copies = Files.newDirectoryStream(folder, path.getFileName() + ".damaged-*")) {
            Files.deleteIfExists(path);
            Files.deleteIfExists(beside("-journal"));
            for (var copy : copies) {
                Files.delete(copy);
            }
        } catch (IOException failed) {
            throw unwritable(failed);
        }
    }

    boolean isOff() {
        return Files.exists(beside(".off"));
    }

    void turn(boolean on) throws HistoryFault {
        try {
            if (on) {
                Files.deleteIfExists(beside(".off"));
            } else {
                DurableFiles.writePrivate(beside(".off"), "");
            }
        } catch (IOException failed) {
            throw unwritable(failed);
        }
    }

    /// Returns a value that changes whenever the file is written.
    String stamp() {
        return path.toFile().lastModified() + " " + path.toFile().length();
    }

    HistoryFault unwritable(Exception failed) {
        var words = String.valueOf(failed.getMessage());
        if (failed instanceof FileSystemException refused) {
            words = Optional.ofNullable(refused.getReason()).orElse("Permission denied");
        }
        return new HistoryFault(isFull() ? Kind.FULL : Kind.UNWRITABLE, path, words, failed);
    }

    private boolean isFull() {
        try {
            var disk = Files.getFileStore(path.resolveSibling("."));
            return !disk.isReadOnly() && disk.getTotalSpace() > 0 && disk.getUsableSpace() < ROOM;
        } catch (IOException unknown) {
            return false;
        }
    }

    private Connection connect() throws SQLException, HistoryFault {
        loadLibrary();
        var config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setGetGeneratedKeys(false);
        config.setBusyTimeout(BUSY_MILLIS);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        // Passes the path as a URI, so that a question mark in it does not start the parameters.
        return config.createConnection(url(path.toUri()));
    }

    /// Moves the host of a Windows share, such as a redirected `%AppData%`, into the path: SQLite
    /// refuses a URI with an authority.
    static String url(URI file) {
        return "jdbc:sqlite:" + file.toString().replaceFirst("^file://(?!/)", "file:////");
    }

    private void loadLibrary() throws HistoryFault {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception | LinkageError missing) {
            var folder =
                    System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"));
            throw new HistoryFault(Kind.NO_LIBRARY, path, folder, missing);
        }
    }

    private HistoryFault fault(SQLException failed, Kind otherwise) {
        var words = String.valueOf(failed.getMessage());
        var code = SQLiteErrorCode.getErrorCode(failed.getErrorCode() & 0xff);
        var kind =
                switch (code) {
                    case SQLITE_CORRUPT, SQLITE_NOTADB -> Kind.DAMAGED;
                    case SQLITE_FULL -> Kind.FULL;
                    default -> otherwise == Kind.UNWRITABLE && isFull() ? Kind.FULL : otherwise;
                };
        return new HistoryFault(kind, path, words, failed);
    }
}
