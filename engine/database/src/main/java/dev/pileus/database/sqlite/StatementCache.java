package dev.pileus.database.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The most recently used prepared statements of one connection. SQLite compiles them again after a
/// change of the schema, and closing the connection releases them. Not thread-safe.
final class StatementCache {
    private static final int CAPACITY = 128;
    private static final int MAX_SQL_LENGTH = 4096;

    /// Matches the SQL statements that may be cached. Others, such as pragmas, may take effect when
    /// they are compiled.
    private static final Pattern REUSABLE = Pattern.compile("SELECT|INSERT|UPDATE|DELETE|WITH");

    private final Connection connection;
    private final LinkedHashMap<String, PreparedStatement> idle = new LinkedHashMap<>();

    /// Executes a statement whose arguments are bound, and closes its result set.
    @FunctionalInterface
    interface Execution<T> {
        T run(PreparedStatement statement) throws SQLException;
    }

    StatementCache(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    /// Runs SQL through a cached prepared statement. A statement that fails is dropped from the
    /// cache, because the driver may have closed it.
    <T> T run(String sql, List<@Nullable Object> arguments, Execution<T> execution)
            throws SQLException {
        var cached = idle.remove(sql);
        var statement = cached == null ? connection.prepareStatement(sql) : cached;
        T result;
        try {
            for (var i = 0; i < arguments.size(); i++) {
                statement.setObject(i + 1, arguments.get(i));
            }
            result = execution.run(statement);
        } catch (SQLException | RuntimeException e) {
            try (statement) {
                throw e;
            }
        }
        if (cached != null || isReusable(sql)) {
            keep(sql, statement);
        } else {
            statement.close();
        }
        return result;
    }

    private static boolean isReusable(String sql) {
        return sql.length() <= MAX_SQL_LENGTH && REUSABLE.matcher(sql).lookingAt();
    }

    private void keep(String sql, PreparedStatement statement) throws SQLException {
        statement.clearParameters();
        idle.put(sql, statement);
        if (idle.size() > CAPACITY) {
            idle.pollFirstEntry().getValue().close();
        }
    }
}
