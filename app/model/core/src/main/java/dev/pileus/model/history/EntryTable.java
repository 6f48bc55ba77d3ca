package dev.pileus.model.history;

import dev.pileus.api.Json;
import dev.pileus.model.history.HistoryStore.Mark;
import dev.pileus.model.history.RecordedEntry.Author;
import dev.pileus.model.history.RecordedEntry.Content;
import dev.pileus.model.history.RecordedEntry.Gap;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Tone;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The SQLite table of the history's [RecordedEntry]s. Times are milliseconds since the epoch.
final class EntryTable {
    private static final Map<String, Class<? extends Content>> TYPES =
            Map.of(
                    "event", RecordedEntry.Reported.class,
                    "observed", RecordedEntry.Observed.class,
                    "status", RecordedEntry.StatusChange.class,
                    "leader", RecordedEntry.LeaderChange.class,
                    "failure", RecordedEntry.FailedOperation.class,
                    "link", RecordedEntry.LinkLoss.class,
                    "gap", Gap.class);

    private static final String COLUMNS =
            """
            id, at, since, tone, type, content, kind, project, name, location, author, identity,
                protocol, address, changes\
            """;

    private EntryTable() {}

    static void create(Connection database) throws SQLException {
        Sql.run(
                database,
                """
                CREATE TABLE entry (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL,
                    since INTEGER NOT NULL, tone TEXT NOT NULL, type TEXT NOT NULL,
                    content TEXT NOT NULL, kind TEXT NOT NULL, project TEXT NOT NULL,
                    name TEXT NOT NULL, location TEXT NOT NULL, author TEXT NOT NULL,
                    identity TEXT NOT NULL, protocol TEXT NOT NULL, address TEXT NOT NULL,
                    changes TEXT NOT NULL)\
                """);
        Sql.run(database, "CREATE INDEX entry_at ON entry (at)");
    }

    /// Returns the stable name under which the type of an entry's content is stored and exported,
    /// such as `event` or `gap`.
    static String type(Content content) {
        return TYPES.entrySet().stream()
                .filter(type -> type.getValue().isInstance(content))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /// Adds an entry, or replaces the one with its ID, and returns it with its ID.
    static RecordedEntry save(Connection database, RecordedEntry entry) throws SQLException {
        var since = entry.content() instanceof Gap gap ? gap.since() : entry.at();
        return entry.numbered(
                Sql.number(
                        database,
                        "REPLACE INTO entry ("
                                + COLUMNS
                                + ") VALUES (nullif(?, 0)"
                                + ", ?".repeat(14)
                                + ") RETURNING id",
                        entry.id(),
                        entry.at().toEpochMilli(),
                        since.toEpochMilli(),
                        entry.tone().name(),
                        type(entry.content()),
                        Sql.json(entry.content()),
                        entry.subject().kind().name(),
                        entry.subject().project(),
                        entry.subject().name(),
                        entry.location(),
                        entry.author().name(),
                        entry.author().identity(),
                        entry.author().protocol(),
                        entry.author().address(),
                        Sql.json(entry.changes())));
    }

    /// Returns whether an entry of the same time and content is stored.
    static boolean contains(Connection database, RecordedEntry entry) throws SQLException {
        return Sql.number(
                        database,
                        "SELECT count(*) FROM entry WHERE at = ? AND content = ?",
                        entry.at().toEpochMilli(),
                        Sql.json(entry.content()))
                > 0;
    }

    /// Returns a page of the history entries that are older than `last` and match the query's
    /// filters, newest first. Ignores the query's search words.
    static List<RecordedEntry> page(
            Connection database, HistoryQuery query, Optional<RecordedEntry> last, int most)
            throws SQLException {
        var sql = new StringBuilder("SELECT " + COLUMNS + " FROM entry WHERE 1");
        var values = new ArrayList<Object>();
        last.ifPresent(entry -> {
            sql.append(" AND (at, id) < (?, ?)");
            values.addAll(List.of(entry.at().toEpochMilli(), entry.id()));
        });
        query.since()
                .ifPresent(since -> {
                    sql.append(" AND at >= ?");
                    values.add(since.toEpochMilli());
                });
        query.until()
                .ifPresent(until -> {
                    sql.append(" AND since < ?");
                    values.add(until.toEpochMilli());
                });
        query.kind()
                .ifPresent(kind -> {
                    sql.append(" AND (kind = ? OR type = 'gap')");
                    values.add(kind.name());
                });
        if (!query.author().isEmpty()) {
            sql.append(" AND (author = ? OR type = 'gap')");
            values.add(query.author());
        }
        if (query.failures()) {
            sql.append(" AND (tone = 'DANGER' OR type = 'gap')");
        }
        values.add(most);
        return Sql.list(
                database,
                sql + " ORDER BY at DESC, id DESC LIMIT ?",
                EntryTable::entry,
                values.toArray());
    }

    static List<RecordedEntry> about(Connection database, HistorySubject subject, int most)
            throws SQLException {
        return Sql.list(
                database,
                "SELECT "
                        + COLUMNS
                        + " FROM entry WHERE kind = ? AND project = ? AND name = ?"
                        + " ORDER BY at DESC, id DESC LIMIT ?",
                EntryTable::entry,
                subject.kind().name(),
                subject.project(),
                subject.name(),
                most);
    }

    static List<Mark> marks(Connection database, Instant from, Instant to, int slots)
            throws SQLException {
        long width =
                Math.max(1, (to.toEpochMilli() - from.toEpochMilli()) / Math.max(1, slots) + 1);
        // Selects the most severe entry of each time slot: with max(), SQLite takes the other
        // columns from the row that has the maximum.
        return Sql.list(
                database,
                """
                SELECT id, at, tone,
                    max(CASE tone WHEN 'DANGER' THEN 3 WHEN 'CAUTION' THEN 2 WHEN 'OK' THEN 1
                        ELSE 0 END)
                FROM entry WHERE at BETWEEN ?1 AND ?2 AND type <> 'gap'
                GROUP BY (at - ?1) / ?3 ORDER BY at\
                """,
                row ->
                        new Mark(
                                row.getLong(1),
                                Instant.ofEpochMilli(row.getLong(2)),
                                Tone.valueOf(row.getString(3))),
                from.toEpochMilli(),
                to.toEpochMilli(),
                width);
    }

    static List<String> authors(Connection database) throws SQLException {
        return Sql.list(
                database,
                "SELECT DISTINCT author FROM entry WHERE author <> '' ORDER BY author",
                row -> row.getString(1));
    }

    static void prune(Connection database, Instant oldest) throws SQLException {
        Sql.run(database, "DELETE FROM entry WHERE at < ?", oldest.toEpochMilli());
    }

    private static RecordedEntry entry(ResultSet row) throws SQLException {
        var type = Objects.requireNonNull(TYPES.get(row.getString("type")));
        return new RecordedEntry(
                row.getLong("id"),
                Instant.ofEpochMilli(row.getLong("at")),
                Tone.valueOf(row.getString("tone")),
                Json.mapper().readValue(row.getString("content"), type),
                new HistorySubject(
                        HistorySubject.Kind.valueOf(row.getString("kind")),
                        row.getString("project"),
                        row.getString("name")),
                row.getString("location"),
                new Author(
                        row.getString("author"),
                        row.getString("identity"),
                        row.getString("protocol"),
                        row.getString("address")),
                List.of(Json.mapper().readValue(row.getString("changes"), ValueChange[].class)));
    }
}
