package dev.pileus.database.sqlite;

import dev.pileus.database.DatabaseException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/// Opens connections with the required settings: WAL, foreign keys and a busy timeout.
final class SqliteConnections {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteConnections.class);
    private static final int BUSY_MILLIS = 10_000;

    /// The maximum bytes of one value in a query; rejects, for example, `zeroblob(1000000000)`.
    private static final int LARGEST_VALUE = 32 << 20;

    private SqliteConnections() {}

    static Connection writer(Path path) {
        var config = common();
        // Uses WAL without an fsync per commit: a replica reapplies lost commits from the durable
        // Raft log.
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        var connection = open(path, config);
        try {
            Statements.select(new StatementCache(connection), "SELECT count(*) FROM sqlite_schema");
            return connection;
        } catch (DatabaseException e) {
            close(connection);
            throw e;
        }
    }

    static Connection reader(Path path) {
        var config = common();
        config.setReadOnly(true);
        var connection = open(path, config);
        try {
            connection
                    .unwrap(SQLiteConnection.class)
                    .setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, LARGEST_VALUE);
            return connection;
        } catch (SQLException e) {
            close(connection);
            throw unreadable(path, e);
        }
    }

    static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.warn("Cannot close a connection: {}", e.getMessage());
        }
    }

    private static SQLiteConfig common() {
        var config = new SQLiteConfig();
        config.enforceForeignKeys(true);
        // Disables generated keys, for which the driver would run a query after every INSERT.
        config.setGetGeneratedKeys(false);
        config.setBusyTimeout(BUSY_MILLIS);
        return config;
    }

    private static Connection open(Path path, SQLiteConfig config) {
        try {
            return config.createConnection("jdbc:sqlite:" + path);
        } catch (SQLException e) {
            throw unreadable(path, e);
        }
    }

    private static DatabaseException unreadable(Path path, SQLException cause) {
        return new DatabaseException(
                "cannot open the database " + path + ": " + cause.getMessage(), cause);
    }
}
