package dev.pileus.domain.warnings;

import dev.pileus.api.ApiException;
import dev.pileus.api.Warning;
import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Holds the SQL that reads and writes warnings.
final class WarningsRepository {
    private static final String SELECT =
            """
            SELECT w.*, n.name AS member, p.name AS project
            FROM warnings w
            LEFT JOIN nodes n ON n.id = w.node_id
            LEFT JOIN projects p ON p.id = w.project_id
            """;
    private static final String SUBJECT =
            "w.type = ? AND coalesce(w.node_id, 0) = ? AND w.entity_url = ?";

    private WarningsRepository() {}

    static List<Stored> all(Reader reader) {
        return reader.select(SELECT + "ORDER BY w.uuid").list(WarningsRepository::stored);
    }

    static Optional<Stored> find(Reader reader, String uuid) {
        return reader.select(SELECT + "WHERE w.uuid = ?", uuid)
                .first()
                .map(WarningsRepository::stored);
    }

    static Optional<Stored> find(Reader reader, WarningSubject subject) {
        return reader.select(
                        SELECT + "WHERE " + SUBJECT,
                        subject.type().title(),
                        subject.member() == null ? 0L : subject.member(),
                        subject.entityUrl())
                .first()
                .map(WarningsRepository::stored);
    }

    static List<Stored> unresolved(Reader reader, WarningType type, @Nullable Long member) {
        return reader.select(
                        SELECT
                                + "WHERE w.type = ? AND coalesce(w.node_id, 0) = ? AND w.status != ?",
                        type.title(),
                        member == null ? 0L : member,
                        WarningStatus.RESOLVED.number())
                .list(WarningsRepository::stored);
    }

    static Batch insert(String uuid, WarningSubject subject, String message, Instant now) {
        return Batch.one(
                """
                INSERT INTO warnings (uuid, node_id, entity_url, type, status, count,
                    first_seen_date, last_seen_date, updated_date, last_message)
                VALUES (?, ?, ?, ?, ?, 1, ?, ?, ?, ?)\
                """,
                uuid,
                subject.member(),
                subject.entityUrl(),
                subject.type().title(),
                WarningStatus.NEW.number(),
                now.toString(),
                now.toString(),
                now.toString(),
                message);
    }

    static Batch seenAgain(Stored warning, WarningStatus status, String message, Instant now) {
        return Batch.one(
                """
                UPDATE warnings SET count = ?, status = ?, last_seen_date = ?, updated_date = ?, last_message = ?
                WHERE uuid = ? AND count = ? AND status = ?\
                """,
                warning.shown().count() + 1,
                status.number(),
                now.toString(),
                now.toString(),
                message,
                warning.shown().uuid(),
                warning.shown().count(),
                warning.status().number());
    }

    static Batch status(Stored warning, WarningStatus status, Instant now) {
        return Batch.one(
                "UPDATE warnings SET status = ?, updated_date = ? WHERE uuid = ? AND status = ?",
                status.number(),
                now.toString(),
                warning.shown().uuid(),
                warning.status().number());
    }

    static Batch delete(List<String> uuids) {
        var batch = Batch.builder();
        uuids.forEach(uuid -> batch.one("DELETE FROM warnings WHERE uuid = ?", uuid));
        return batch.build();
    }

    private static Stored stored(Row row) {
        var status = WarningStatus.of(row.number("status"));
        var type = row.text("type");
        var shown =
                new Warning(
                        row.text("uuid"),
                        type,
                        status.word(),
                        WarningType.of(type)
                                .map(WarningType::severity)
                                .orElse(WarningType.Severity.LOW)
                                .word(),
                        row.optionalText("member").orElse(""),
                        row.optionalText("project").orElse(""),
                        row.text("entity_url"),
                        Math.toIntExact(row.number("count")),
                        Instant.parse(row.text("first_seen_date")),
                        Instant.parse(row.text("last_seen_date")),
                        row.text("last_message"));
        return new Stored(shown, status, Instant.parse(row.text("updated_date")));
    }

    /// A warning as it is in the database.
    record Stored(Warning shown, WarningStatus status, Instant updated) {}

    /// The status of a warning.
    enum WarningStatus {
        NEW(1, "new"),
        ACKNOWLEDGED(2, "acknowledged"),
        RESOLVED(3, "resolved");

        private final int number;
        private final String word;

        WarningStatus(int number, String word) {
            this.number = number;
            this.word = word;
        }

        /// Returns the number that represents this warning status in the column `warnings.status`.
        int number() {
            return number;
        }

        String word() {
            return word;
        }

        static WarningStatus of(long number) {
            return Arrays.stream(values())
                    .filter(status -> status.number == number)
                    .findFirst()
                    .orElseThrow(() -> new DatabaseException("no warning has status " + number));
        }

        /// Parses a status that an administrator may set.
        ///
        /// @throws ApiException 400 for an unknown status, 403 for `resolved`
        static WarningStatus settable(String word) {
            var status =
                    Arrays.stream(values())
                            .filter(candidate -> candidate.word.equals(word))
                            .findFirst()
                            .orElseThrow(() ->
                                    new ApiException(
                                            400, "Invalid warning type \"%s\"".formatted(word)));
            if (status == RESOLVED) {
                throw new ApiException(403, "Status may only be set to \"acknowledge\" or \"new\"");
            }
            return status;
        }
    }
}
