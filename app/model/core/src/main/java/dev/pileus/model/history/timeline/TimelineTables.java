package dev.pileus.model.history.timeline;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and writes the timeline's tables in the SQLite history file. Times are milliseconds since
/// the epoch.
///
/// The state of the cluster map at a moment is the newest checkpoint up to that moment, plus the
/// later changes up to it. It is valid only within a span: a part of a recorded period in which the
/// map was current.
final class TimelineTables {
    /// The severity of a change that has no mark on the slider.
    static final int UNMARKED = 0;

    private static final List<String> SCHEMA =
            List.of(
                    "CREATE TABLE IF NOT EXISTS timeline_checkpoints"
                            + " (at INTEGER PRIMARY KEY, state BLOB NOT NULL)",
                    "CREATE TABLE IF NOT EXISTS timeline_changes (at INTEGER PRIMARY KEY,"
                            + " severity INTEGER NOT NULL, summary TEXT NOT NULL,"
                            + " step BLOB NOT NULL)",
                    "CREATE TABLE IF NOT EXISTS timeline_spans"
                            + " (began INTEGER PRIMARY KEY, ended INTEGER, difference TEXT)");

    private final Connection database;

    TimelineTables(Connection database) {
        this.database = database;
    }

    /// A row of `timeline_spans`: an interval in which the cluster map was recorded without a gap.
    ///
    /// @param ended the latest possible end; the recording period that contains the span may have
    ///   ended earlier
    /// @param difference the net change across the preceding gap, if that is known
    record StoredSpan(long began, Optional<Long> ended, Optional<ChangeSummary> difference) {}

    /// The number of map changes in a range of time, with the most severe of them.
    ///
    /// @param at the time of the most severe change
    /// @param summary the summary of the most severe change
    record Changes(long at, ChangeSummary summary, int count) {}

    /// The number and total size of the changes recorded since the newest checkpoint.
    record Backlog(int changes, long bytes) {
        static final Backlog NONE = new Backlog(0, 0);
    }

    void create() throws SQLException {
        for (var table : SCHEMA) {
            change(table);
        }
    }

    boolean exist() throws SQLException {
        return number("SELECT 1 FROM sqlite_master WHERE name = 'timeline_spans'").isPresent();
    }

    /// Returns the latest time in any table.
    Optional<Long> head() throws SQLException {
        return number(
                "SELECT max(at) FROM (SELECT max(at) AS at FROM timeline_changes"
                        + " UNION ALL SELECT max(at) FROM timeline_checkpoints"
                        + " UNION ALL SELECT max(coalesce(ended, began)) FROM timeline_spans)");
    }

    void addCheckpoint(long at, byte[] state) throws SQLException {
        change("INSERT OR REPLACE INTO timeline_checkpoints VALUES (?, ?)", at, state);
    }

    void addChange(long at, ChangeSummary summary, byte[] step) throws SQLException {
        int severity =
                switch (summary.tone()) {
                    case NEUTRAL -> UNMARKED;
                    case ACCENT, OK -> 1;
                    case CAUTION -> 2;
                    case DANGER -> 3;
                };
        change(
                "INSERT INTO timeline_changes VALUES (?, ?, ?, ?)",
                at,
                severity,
                summary.encode(),
                step);
    }

    void beginSpan(long at, Optional<ChangeSummary> difference) throws SQLException {
        change("INSERT INTO timeline_spans (began) VALUES (?)", at);
        if (difference.isPresent()) {
            change(
                    "UPDATE timeline_spans SET difference = ? WHERE began = ?",
                    difference.get().encode(),
                    at);
        }
    }

    /// Sets the end time of the open recording span, if there is one.
    void endSpan(long at) throws SQLException {
        change("UPDATE timeline_spans SET ended = ? WHERE ended IS NULL", at);
    }

    List<StoredSpan> spans() throws SQLException {
        return rows(
                "SELECT began, ended, difference FROM timeline_spans ORDER BY began",
                row ->
                        new StoredSpan(
                                row.getLong(1),
                                optional(row, 2),
                                Optional.ofNullable(row.getString(3)).map(ChangeSummary::decode)));
    }

    /// Returns the newest checkpoint up to a moment and the changes after it, for
    /// [StateCodec#replay]; none if there is no such checkpoint.
    List<byte[]> steps(long until) throws SQLException {
        var base = number("SELECT max(at) FROM timeline_checkpoints WHERE at <= ?", until);
        if (base.isEmpty()) {
            return List.of();
        }
        var steps =
                rows(
                        "SELECT state FROM timeline_checkpoints WHERE at = ?",
                        row -> row.getBytes(1),
                        base.get());
        steps.addAll(
                rows(
                        "SELECT step FROM timeline_changes WHERE at > ? AND at <= ? ORDER BY at",
                        row -> row.getBytes(1),
                        base.get(),
                        until));
        return steps;
    }

    Backlog backlog() throws SQLException {
        return rows(
                        "SELECT count(*), total(length(step)) FROM timeline_changes"
                                + " WHERE at > (SELECT max(at) FROM timeline_checkpoints)",
                        row -> new Backlog(row.getInt(1), row.getLong(2)))
                .getFirst();
    }

    /// Returns the count and the most severe of the changes that have a slider mark, from `from`
    /// (inclusive) to `before` (exclusive); empty if there are none.
    Optional<Changes> changes(long from, long before) throws SQLException {
        // Relies on SQLite taking the non-aggregated columns from the row with the maximum
        // severity.
        return rows(
                        "SELECT at, summary, count(*), max(severity) FROM timeline_changes"
                                + " WHERE at >= ? AND at < ? AND severity > 0 HAVING count(*) > 0",
                        row ->
                                new Changes(
                                        row.getLong(1),
                                        ChangeSummary.decode(row.getString(2)),
                                        row.getInt(3)),
                        from,
                        before)
                .stream()
                .findFirst();
    }

    Optional<Long> changeBefore(long moment) throws SQLException {
        return number(
                "SELECT at FROM timeline_changes WHERE at < ? AND severity > 0"
                        + " ORDER BY at DESC LIMIT 1",
                moment);
    }

    Optional<Long> changeAfter(long moment) throws SQLException {
        return number(
                "SELECT at FROM timeline_changes WHERE at > ? AND severity > 0 ORDER BY at LIMIT 1",
                moment);
    }

    /// Returns the time of the last change or checkpoint before a moment.
    Optional<Long> stepBefore(long moment) throws SQLException {
        return number(
                "SELECT max(at) FROM (SELECT max(at) AS at FROM timeline_changes WHERE at < ?1"
                        + " UNION ALL SELECT max(at) FROM timeline_checkpoints WHERE at < ?1)",
                moment);
    }

    /// Deletes the changes before `oldest` and the checkpoints before `base`, and trims the
    /// recording spans to begin no earlier than `oldest`.
    void deleteBefore(long oldest, long base) throws SQLException {
        change("DELETE FROM timeline_checkpoints WHERE at < ?", base);
        change("DELETE FROM timeline_changes WHERE at < ?", oldest);
        change(
                "DELETE FROM timeline_spans WHERE ended < ?1"
                        + " OR began < (SELECT max(began) FROM timeline_spans WHERE began <= ?1)",
                oldest);
        change("UPDATE timeline_spans SET began = ?1, difference = NULL WHERE began < ?1", oldest);
    }

    private interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Optional<Long> number(String sql, Object... values) throws SQLException {
        return rows(sql, row -> optional(row, 1), values).stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Long> optional(ResultSet row, int column) throws SQLException {
        long number = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(number);
    }

    private <T> List<T> rows(String sql, Row<T> reader, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql);
                var result = bind(statement, values).executeQuery()) {
            var rows = new ArrayList<T>();
            while (result.next()) {
                rows.add(reader.read(result));
            }
            return rows;
        }
    }

    private void change(String sql, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql)) {
            bind(statement, values).executeUpdate();
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values)
            throws SQLException {
        for (int index = 0; index < values.length; index++) {
            statement.setObject(index + 1, values[index]);
        }
        return statement;
    }
}
