package dev.pileus.model.history;

import dev.pileus.api.Json;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteErrorCode;

/// Runs the statements of the history's tables.
final class Sql {
    private Sql() {}

    /// Maps the current row of a result set to a value.
    @FunctionalInterface
    interface Row<T> {
        T of(ResultSet row) throws SQLException;
    }

    /// Executes a statement and returns the number of changed rows.
    static int run(Connection database, String sql, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql)) {
            bind(statement, values);
            return statement.execute() ? 0 : statement.getUpdateCount();
        }
    }

    /// Runs a query and returns its mapped rows. A row that cannot be mapped is reported as
    /// `SQLITE_CORRUPT`.
    static <T> List<T> list(Connection database, String sql, Row<T> mapping, Object... values)
            throws SQLException {
        try (var statement = database.prepareStatement(sql)) {
            bind(statement, values);
            var all = new ArrayList<T>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    all.add(mapping.of(rows));
                }
            } catch (RuntimeException malformed) {
                throw new SQLException(
                        "malformed row", "", SQLiteErrorCode.SQLITE_CORRUPT.code, malformed);
            }
            return all;
        }
    }

    /// Runs a single-row query and returns its first column as a number; 0 for null.
    static long number(Connection database, String sql, Object... values) throws SQLException {
        return list(database, sql, row -> row.getLong(1), values).getFirst();
    }

    static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int index = 0; index < values.length; index++) {
            statement.setObject(index + 1, values[index]);
        }
    }

    static String json(Object value) {
        return Json.mapper().writeValueAsString(value);
    }
}
