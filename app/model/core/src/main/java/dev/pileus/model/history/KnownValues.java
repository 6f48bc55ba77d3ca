package dev.pileus.model.history;

import dev.pileus.api.Json;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.type.TypeReference;

/// The SQLite table with the last known settings of each entity, from which the net changes during
/// a recording gap are computed. It holds no secret, nor a digest of one.
final class KnownValues {
    private static final TypeReference<Map<String, String>> VALUES = new TypeReference<>() {};

    private KnownValues() {}

    static void create(Connection database) throws SQLException {
        Sql.run(
                database,
                """
                CREATE TABLE known (kind TEXT NOT NULL, project TEXT NOT NULL, name TEXT NOT NULL,
                    settings TEXT NOT NULL, PRIMARY KEY (kind, project, name)) WITHOUT ROWID\
                """);
    }

    static Map<HistorySubject, Map<String, String>> of(
            Connection database, HistorySubject.Kind kind) throws SQLException {
        var all = new LinkedHashMap<HistorySubject, Map<String, String>>();
        Sql.list(
                        database,
                        "SELECT project, name, settings FROM known WHERE kind = ?",
                        row ->
                                Map.entry(
                                        new HistorySubject(
                                                kind, row.getString(1), row.getString(2)),
                                        Json.mapper().readValue(row.getString(3), VALUES)),
                        kind.name())
                .forEach(row -> all.put(row.getKey(), row.getValue()));
        return all;
    }

    static boolean hasAny(Connection database, HistorySubject.Kind kind) throws SQLException {
        var sql = "SELECT EXISTS (SELECT 1 FROM known WHERE kind = ?)";
        return Sql.number(database, sql, kind.name()) > 0;
    }

    /// Stores the settings of entities, and replaces their earlier ones.
    ///
    /// @param values have passed [SecretFilter#storable]
    static void put(Connection database, Map<HistorySubject, Map<String, String>> values)
            throws SQLException {
        try (var statement = database.prepareStatement("REPLACE INTO known VALUES (?, ?, ?, ?)")) {
            for (var one : values.entrySet()) {
                var subject = one.getKey();
                Sql.bind(
                        statement,
                        subject.kind().name(),
                        subject.project(),
                        subject.name(),
                        Sql.json(one.getValue()));
                statement.executeUpdate();
            }
        }
    }

    static void remove(Connection database, Collection<HistorySubject> subjects)
            throws SQLException {
        for (var subject : subjects) {
            Sql.run(
                    database,
                    "DELETE FROM known WHERE kind = ? AND project = ? AND name = ?",
                    subject.kind().name(),
                    subject.project(),
                    subject.name());
        }
    }
}
