package dev.pileus.database.sqlite;

import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Rows;
import dev.pileus.database.Statement;
import dev.pileus.database.WriteOutcome;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// Runs statements on a connection. Deterministic write errors become outcomes; disk and file
/// errors are thrown.
final class Statements {
    private static final String SAVEPOINT = "batch";

    /// The maximum bytes of a query result in memory. An unconditional join could otherwise exhaust
    /// the daemon's heap.
    private static final long LARGEST_ANSWER =
            Math.min(Runtime.getRuntime().maxMemory() / 4, 256L << 20);

    /// The estimated heap bytes of a value besides its content.
    private static final int VALUE_OVERHEAD = 48;

    private Statements() {}

    static Rows select(StatementCache cache, String sql, @Nullable Object... arguments) {
        try {
            return cache.run(sql, Statement.of(sql, arguments).arguments(), Statements::query);
        } catch (SQLException e) {
            throw new DatabaseException(
                    "cannot ask \"" + sql + "\": " + plain(String.valueOf(e.getMessage())), e);
        }
    }

    /// Applies a batch inside a savepoint, which is rolled back unless every statement succeeds.
    ///
    /// @throws SQLException if the disk or the file fails
    static WriteOutcome apply(StatementCache cache, Batch batch) throws SQLException {
        return apply(cache, batch, _ -> {});
    }

    /// Applies a batch inside a savepoint, all or nothing, and reports each statement's row count.
    ///
    /// @param executed receives the number of changed rows after each statement; 0 if it failed
    /// @throws SQLException if the disk or the file fails
    static WriteOutcome apply(StatementCache cache, Batch batch, IntConsumer executed)
            throws SQLException {
        var connection = cache.connection();
        execute(connection, "SAVEPOINT " + SAVEPOINT);
        var outcome = run(cache, batch, executed);
        if (!(outcome instanceof WriteOutcome.Applied)) {
            execute(connection, "ROLLBACK TO " + SAVEPOINT);
        }
        execute(connection, "RELEASE " + SAVEPOINT);
        return outcome;
    }

    /// Runs a multi-statement SQL script inside a savepoint, which is rolled back if a statement
    /// fails.
    ///
    /// @throws SQLException if the disk or the file fails
    static WriteOutcome script(Connection connection, String sql) throws SQLException {
        execute(connection, "SAVEPOINT " + SAVEPOINT);
        WriteOutcome outcome = new WriteOutcome.Applied(List.of());
        try {
            execute(connection, sql);
        } catch (SQLiteException e) {
            outcome = refusal(0, e);
            execute(connection, "ROLLBACK TO " + SAVEPOINT);
        }
        execute(connection, "RELEASE " + SAVEPOINT);
        return outcome;
    }

    private static WriteOutcome run(StatementCache cache, Batch batch, IntConsumer executed)
            throws SQLException {
        var touched = new ArrayList<Integer>(batch.statements().size());
        for (var i = 0; i < batch.statements().size(); i++) {
            var statement = batch.statements().get(i);
            var rows = 0;
            try {
                rows =
                        cache.run(
                                statement.sql(),
                                statement.arguments(),
                                PreparedStatement::executeUpdate);
            } catch (SQLiteException e) {
                return refusal(i, e);
            } catch (SQLException e) {
                // Reports a driver error, such as missing arguments or a statement that returns
                // rows, as an unusable statement.
                return new WriteOutcome.Unusable(i, String.valueOf(e.getMessage()));
            } finally {
                executed.accept(rows);
            }
            var expected = statement.expectedRows();
            if (expected.isPresent() && expected.getAsInt() != rows) {
                return new WriteOutcome.Overtaken(i, expected.getAsInt(), rows);
            }
            touched.add(rows);
        }
        return new WriteOutcome.Applied(touched);
    }

    /// Converts an error that is the same on every replica to an outcome. Rethrows any other, such
    /// as a full disk.
    private static WriteOutcome refusal(int statement, SQLiteException fault)
            throws SQLiteException {
        var message = fault.getMessage() == null ? "" : fault.getMessage();
        var code = fault.getResultCode();
        if ((code.code & 0xff) == SQLiteErrorCode.SQLITE_CONSTRAINT.code) {
            return new WriteOutcome.BrokenConstraint(statement, kind(code), plain(message));
        }
        return switch (code) {
            case SQLITE_ERROR, SQLITE_MISMATCH, SQLITE_RANGE, SQLITE_TOOBIG ->
                    new WriteOutcome.Unusable(statement, plain(message));
            default -> throw fault;
        };
    }

    private static WriteOutcome.Kind kind(SQLiteErrorCode code) {
        return switch (code) {
            case SQLITE_CONSTRAINT_UNIQUE, SQLITE_CONSTRAINT_PRIMARYKEY, SQLITE_CONSTRAINT_ROWID ->
                    WriteOutcome.Kind.UNIQUE;
            case SQLITE_CONSTRAINT_FOREIGNKEY -> WriteOutcome.Kind.FOREIGN_KEY;
            case SQLITE_CONSTRAINT_NOTNULL -> WriteOutcome.Kind.NOT_NULL;
            case SQLITE_CONSTRAINT_CHECK -> WriteOutcome.Kind.CHECK;
            default -> WriteOutcome.Kind.OTHER;
        };
    }

    /// Extracts SQLite's message from the driver's format: `[CODE] explanation (message)`.
    private static String plain(String message) {
        var open = message.indexOf(" (");
        return open >= 0 && message.endsWith(")")
                ? message.substring(open + 2, message.length() - 1)
                : message;
    }

    private static Rows query(PreparedStatement statement) throws SQLException {
        try (var result = statement.executeQuery()) {
            return rows(result);
        }
    }

    private static Rows rows(ResultSet result) throws SQLException {
        var meta = result.getMetaData();
        var columns = new ArrayList<String>(meta.getColumnCount());
        for (var i = 1; i <= meta.getColumnCount(); i++) {
            columns.add(meta.getColumnLabel(i));
        }
        var rows = new ArrayList<List<@Nullable Object>>();
        var size = 0L;
        while (result.next()) {
            var row = new ArrayList<@Nullable Object>(columns.size());
            for (var i = 1; i <= columns.size(); i++) {
                var value = Statement.stored(result.getObject(i));
                row.add(value);
                size += VALUE_OVERHEAD + length(value);
            }
            rows.add(row);
            if (size > LARGEST_ANSWER) {
                throw new SQLException("the answer is too large");
            }
        }
        return new Rows(columns, rows);
    }

    private static long length(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length();
            case byte[] bytes -> bytes.length;
            case null, default -> 0;
        };
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }
}
