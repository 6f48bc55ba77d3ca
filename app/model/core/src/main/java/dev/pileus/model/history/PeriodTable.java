package dev.pileus.model.history;

import dev.pileus.model.history.RecordedPeriod.Ending;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The table of the [RecordedPeriod]s. Times are milliseconds since the epoch.
final class PeriodTable {
    private static final String SELECT = "SELECT began, ended, ending FROM period ";

    private PeriodTable() {}

    static void create(Connection database) throws SQLException {
        Sql.run(
                database,
                """
                CREATE TABLE period (id INTEGER PRIMARY KEY AUTOINCREMENT, began INTEGER NOT NULL,
                    ended INTEGER NOT NULL, ending TEXT NOT NULL)\
                """);
    }

    static List<RecordedPeriod> all(Connection database) throws SQLException {
        return Sql.list(database, SELECT + "ORDER BY began, id", PeriodTable::period);
    }

    static Optional<RecordedPeriod> last(Connection database) throws SQLException {
        return Sql.list(database, SELECT + "ORDER BY id DESC LIMIT 1", PeriodTable::period).stream()
                .findFirst();
    }

    /// Inserts a new recording period that begins at `at`, and returns its ID.
    static long begin(Connection database, Instant at) throws SQLException {
        return Sql.number(
                database,
                "INSERT INTO period (began, ended, ending) VALUES (?1, ?1, 'NONE') RETURNING id",
                at.toEpochMilli());
    }

    static boolean isRunning(Connection database, long id) throws SQLException {
        var sql = "SELECT count(*) FROM period WHERE id = ? AND ending = 'NONE'";
        return Sql.number(database, sql, id) > 0;
    }

    /// Updates the end time of a recording period that is still open, and closes it unless `ending`
    /// is `NONE`.
    ///
    /// @return false if the file has no such period: it was replaced
    static boolean extend(Connection database, long id, Instant end, Ending ending)
            throws SQLException {
        return Sql.run(
                        database,
                        "UPDATE period SET ended = ?, ending = ? WHERE id = ? AND ending = 'NONE'",
                        end.toEpochMilli(),
                        ending.name(),
                        id)
                > 0;
    }

    static void prune(Connection database, Instant oldest) throws SQLException {
        Sql.run(database, "DELETE FROM period WHERE ended < ?", oldest.toEpochMilli());
        Sql.run(database, "UPDATE period SET began = ?1 WHERE began < ?1", oldest.toEpochMilli());
    }

    private static RecordedPeriod period(ResultSet row) throws SQLException {
        return new RecordedPeriod(
                Instant.ofEpochMilli(row.getLong(1)),
                Instant.ofEpochMilli(row.getLong(2)),
                Ending.valueOf(row.getString(3)));
    }
}
