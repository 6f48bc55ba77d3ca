package dev.pileus.domain.operations;

import dev.pileus.api.Json;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.operations.BackgroundTask.OperationClass;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/// Reads and writes operations in the database.
final class OperationsRepository {
    private static final TypeReference<Map<String, List<String>>> RESOURCES =
            new TypeReference<>() {};
    private static final TypeReference<Map<String, JsonNode>> METADATA = new TypeReference<>() {};

    private static final String TOKENS =
            """
            SELECT o.uuid, o.type, o.created_at, o.resources, o.metadata, n.name AS member
            FROM operations o JOIN nodes n ON n.id = o.node_id
            WHERE o.class = 3 ORDER BY o.id\
            """;

    private static final String TASKS =
            """
            SELECT o.uuid, o.class, o.type, o.created_at, o.resources, n.name AS member,
                   coalesce(p.name, '') AS project
            FROM operations o JOIN nodes n ON n.id = o.node_id
            LEFT JOIN projects p ON p.id = o.project_id
            WHERE o.class <> 3 ORDER BY o.id\
            """;

    private OperationsRepository() {}

    static Batch note(long member, String uuid, BackgroundTask task, Instant createdAt) {
        return Batch.one(
                """
                INSERT INTO operations (uuid, node_id, project_id, class, type, created_at, resources)
                VALUES (?, ?, (SELECT id FROM projects WHERE name = ?), ?, ?, ?, ?)\
                """,
                uuid,
                member,
                task.project().isEmpty() ? null : task.project(),
                task.kind().number(),
                task.description(),
                createdAt.toString(),
                Json.mapper().writeValueAsString(task.resources()));
    }

    static Batch note(long member, Token token) {
        return Batch.one(
                """
                INSERT INTO operations (uuid, node_id, class, type, created_at, resources, metadata)
                VALUES (?, ?, 3, ?, ?, ?, ?)\
                """,
                token.id(),
                member,
                token.description(),
                token.createdAt().toString(),
                Json.mapper().writeValueAsString(token.resources()),
                Json.mapper().writeValueAsString(token.metadata()));
    }

    /// Deletes an operation's row, if it exists.
    static Batch forget(String uuid) {
        return Batch.run("DELETE FROM operations WHERE uuid = ?", uuid);
    }

    /// Deletes a token. The batch fails if a concurrent write has deleted it first.
    static Batch use(String uuid) {
        return Batch.one("DELETE FROM operations WHERE uuid = ? AND class = 3", uuid);
    }

    /// Replaces a token's metadata. The batch fails if the token has been deleted.
    static Batch update(Token token) {
        return Batch.one(
                "UPDATE operations SET metadata = ? WHERE uuid = ? AND class = 3",
                Json.mapper().writeValueAsString(token.metadata()),
                token.id());
    }

    /// Deletes a member's operations except tokens, to clear those of its previous daemon.
    static Batch forgetTasks(long member) {
        return Batch.run("DELETE FROM operations WHERE node_id = ? AND class <> 3", member);
    }

    static List<Token> tokens(Reader reader) {
        return reader.select(TOKENS).list(OperationsRepository::token);
    }

    /// Returns all members' running and recently finished operations, except tokens.
    ///
    /// @param wanted selects them by ID
    static List<StoredOperation> tasks(Reader reader, Predicate<String> wanted) {
        return reader.select(TASKS).stream()
                .filter(row -> wanted.test(row.text("uuid")))
                .map(row ->
                        new StoredOperation(
                                row.text("uuid"),
                                row.text("member"),
                                row.text("project"),
                                row.number("class") == OperationClass.WEBSOCKET.number()
                                        ? OperationClass.WEBSOCKET
                                        : OperationClass.TASK,
                                row.text("type"),
                                Instant.parse(row.text("created_at")),
                                Json.mapper().readValue(row.text("resources"), RESOURCES)))
                .toList();
    }

    /// Returns the name of the member that owns the operation.
    static Optional<String> member(Reader reader, String uuid) {
        return reader.select(
                        """
                        SELECT n.name FROM operations o JOIN nodes n ON n.id = o.node_id
                        WHERE o.uuid = ?\
                        """,
                        uuid)
                .first()
                .map(row -> row.text("name"));
    }

    /// Returns the names of the members that have operations other than tokens.
    static List<String> busyMembers(Reader reader) {
        return reader.select(
                        """
                        SELECT DISTINCT n.name FROM operations o JOIN nodes n ON n.id = o.node_id
                        WHERE o.class <> 3 ORDER BY n.id\
                        """)
                .list(row -> row.text("name"));
    }

    private static Token token(Row row) {
        return new Token(
                row.text("uuid"),
                row.text("type"),
                Instant.parse(row.text("created_at")),
                row.text("member"),
                Json.mapper().readValue(row.text("resources"), RESOURCES),
                Json.mapper().readValue(row.text("metadata"), METADATA));
    }

    /// The database row of a task or WebSocket operation.
    ///
    /// @param member the name of the member that runs it
    /// @param project empty if it belongs to no project
    record StoredOperation(
            String id,
            String member,
            String project,
            OperationClass kind,
            String description,
            Instant createdAt,
            Map<String, List<String>> resources) {
        StoredOperation {
            resources = Map.copyOf(resources);
        }
    }
}
