package dev.pileus.database;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A query result, held completely in memory.
///
/// @param columns the column names in order, present even if there are no rows
/// @param values one list for each row: null, String, Long, Double or byte[]
public record Rows(List<String> columns, List<List<@Nullable Object>> values)
        implements Iterable<Row> {
    public Rows {
        columns = List.copyOf(columns);
        var copies = new ArrayList<List<@Nullable Object>>(values.size());
        for (var row : values) {
            // Avoids `List.copyOf`, which rejects the NULLs that rows may hold.
            copies.add(Collections.unmodifiableList(new ArrayList<>(row)));
        }
        values = Collections.unmodifiableList(copies);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public int size() {
        return values.size();
    }

    public Stream<Row> stream() {
        return values.stream().map(row -> new Row(columns, row));
    }

    public <T> List<T> list(Function<Row, T> mapper) {
        return stream().map(mapper).toList();
    }

    /// Returns the first row; empty if the result has no rows.
    public Optional<Row> first() {
        return stream().findFirst();
    }

    /// Returns the single row of a query such as `SELECT count(*)`.
    ///
    /// @throws DatabaseException unless there is exactly one row
    public Row only() {
        if (values.size() != 1) {
            throw new DatabaseException("expected one row, got " + values.size());
        }
        return new Row(columns, values.getFirst());
    }

    @Override
    public Iterator<Row> iterator() {
        return stream().iterator();
    }
}
