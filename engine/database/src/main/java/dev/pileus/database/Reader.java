package dev.pileus.database;

import org.jspecify.annotations.Nullable;

/// Runs selects on a database; valid only while its [Query] runs.
@FunctionalInterface
public interface Reader {
    /// Runs a query and returns all its rows.
    ///
    /// @param arguments for the `?` placeholders: null, String, Long, Integer, Double, Boolean (as
    ///   0 or 1), byte[]
    Rows select(String sql, @Nullable Object... arguments);
}
