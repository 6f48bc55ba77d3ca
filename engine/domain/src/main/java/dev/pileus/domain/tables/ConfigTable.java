package dev.pileus.domain.tables;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Rows;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A table with the columns `key` and `value`, which holds the configuration of other rows.
///
/// @param column the column with the owning row's ID
public record ConfigTable(String table, String column) {
    /// Returns the sorted keys by owner ID. Omits owners without keys.
    public Map<Long, Map<String, String>> all(Reader reader) {
        return byOwner(reader.select("SELECT * FROM " + table));
    }

    /// Returns the part of [#all] whose owners are in a parenthesized SQL list or subquery.
    public Map<Long, Map<String, String>> of(
            Reader reader, String owners, @Nullable Object... arguments) {
        return byOwner(
                reader.select(
                        "SELECT * FROM " + table + " WHERE " + column + " IN " + owners,
                        arguments));
    }

    public Batch insert(RowSelector owner, Map<String, String> config) {
        var batch = Batch.builder();
        var columns = column + ", key, value";
        new TreeMap<>(config)
                .forEach((key, value) -> batch.add(owner.insertChild(table, columns, key, value)));
        return batch.build();
    }

    /// Replaces all keys of the owner with this ID.
    public Batch replace(long owner, Map<String, String> config) {
        return Batch.run("DELETE FROM %s WHERE %s = ?".formatted(table, column), owner)
                .and(insert(RowSelector.id(owner), config));
    }

    private Map<Long, Map<String, String>> byOwner(Rows rows) {
        var configs = new HashMap<Long, Map<String, String>>();
        for (var row : rows) {
            configs.computeIfAbsent(row.number(column), _ -> new TreeMap<>())
                    .put(row.text("key"), row.text("value"));
        }
        return configs;
    }
}
