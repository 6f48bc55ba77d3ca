package dev.pileus.database.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.sqlite.SQLiteConnection;

/// Collects the tables that a connection changes, using SQLite's update hook. The hook is silent
/// when a `DELETE` without `WHERE` empties a table in one step, and for `WITHOUT ROWID` tables;
/// every table then counts as changed.
final class TouchedTables {
    private static final String ALL = "SELECT name FROM sqlite_schema WHERE type = 'table'";

    private final Set<String> tables = new HashSet<>();

    /// Whether SQLite's update hook has been called for the running statement.
    private boolean reported;

    private boolean incomplete;

    private TouchedTables() {}

    static TouchedTables of(Connection writer) throws SQLException {
        var touched = new TouchedTables();
        writer.unwrap(SQLiteConnection.class)
                .addUpdateListener((type, database, table, row) -> touched.add(table));
        return touched;
    }

    private void add(String table) {
        tables.add(table);
        reported = true;
    }

    /// Records the end of a statement. If it changed rows without a call of the update hook, every
    /// table counts as changed.
    ///
    /// @param rows how many it changed; 0 if it failed
    void executed(int rows) {
        incomplete |= rows > 0 && !reported;
        reported = false;
    }

    void clear() {
        tables.clear();
        reported = false;
        incomplete = false;
    }

    Set<String> tables(StatementCache writer) {
        return Set.copyOf(
                incomplete ? Statements.select(writer, ALL).list(row -> row.text("name")) : tables);
    }
}
