package dev.pileus.domain.tables;

import dev.pileus.database.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An SQL query that finds one row when a batch is applied, so the same batch may insert the row.
///
/// @param sql selects the single column `id`
public record RowSelector(String sql, List<Object> arguments) {
    public RowSelector {
        arguments = List.copyOf(arguments);
    }

    public static RowSelector of(String sql, Object... arguments) {
        return new RowSelector(sql, List.of(arguments));
    }

    /// Selects a row whose ID is known.
    public static RowSelector id(long id) {
        return of("SELECT ? AS id", id);
    }

    /// Selects the named row of another table that refers to this row in the given column.
    public RowSelector child(String table, String column, String name) {
        return new RowSelector(
                "SELECT id FROM %s WHERE %s = (%s) AND name = ?".formatted(table, column, sql),
                Stream.concat(arguments.stream(), Stream.of(name)).toList());
    }

    /// Inserts a row that refers to this row; conflicts if this row does not exist.
    ///
    /// @param columns the column for this row's ID, then one for each value
    public Batch insertChild(String table, String columns, @Nullable Object... values) {
        return Batch.one(
                "INSERT INTO %s (%s) SELECT id%s FROM (%s)"
                        .formatted(table, columns, ", ?".repeat(values.length), sql),
                Stream.concat(Arrays.stream(values), arguments.stream()).toArray());
    }
}
