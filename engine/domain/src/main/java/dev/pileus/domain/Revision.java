package dev.pileus.domain;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Statement;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The change counter of a row, for optimistic locking. Read it before the object's other data: a
/// decision whose batch contains [#next] is then retried after any concurrent change.
///
/// @param table a table with `id` and `revision` columns, such as `nodes`, `cluster_groups`,
///   `certificates` or `projects`
public record Revision(String table, long id, long number) {
    /// Reads the revision of a row; empty if there is no such row.
    ///
    /// @param column the column in which the name is looked up
    public static Optional<Revision> of(Reader reader, String table, String column, String name) {
        return reader.select(
                        "SELECT id, revision FROM %s WHERE %s = ?".formatted(table, column), name)
                .first()
                .map(row -> new Revision(table, row.number("id"), row.number("revision")));
    }

    /// Returns a batch that conflicts if the row has changed. It does not increment the revision,
    /// so several such batches can succeed concurrently, and it notifies no listener of the table.
    public Batch unchanged() {
        // Matches no row unless the revision differs, and then the default project at least.
        var sql =
                "UPDATE projects SET revision = revision WHERE NOT EXISTS (SELECT 1 FROM "
                        + table
                        + " WHERE id = ? AND revision = ?)";
        return Batch.of(Statement.of(sql, id, number).expecting(0));
    }

    /// Returns a batch that increments the revision, and conflicts if the row has changed.
    public Batch next() {
        return guarded("UPDATE %s SET revision = revision + 1".formatted(table));
    }

    /// Returns a batch like [#next] that also sets columns.
    ///
    /// @param assignments SQL such as `name = ?`
    public Batch update(String assignments, @Nullable Object... values) {
        return guarded(
                "UPDATE %s SET %s, revision = revision + 1".formatted(table, assignments), values);
    }

    /// Returns a batch that deletes the row, and conflicts if it has changed.
    public Batch delete() {
        return guarded("DELETE FROM " + table);
    }

    private Batch guarded(String sql, @Nullable Object... values) {
        return Batch.one(
                sql + " WHERE id = ? AND revision = ?",
                Stream.concat(Arrays.stream(values), Stream.of(id, number)).toArray());
    }
}
