package dev.pileus.model.join.run;

import dev.pileus.client.ServerApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Changes the database that a standalone server drops at its join, where no route registers or
/// forgets storage without touching its files.
record StandaloneSql(ServerApi server) {

    /// Runs statements that end with a `WHERE` clause; blocks. Each has no effect once the server
    /// has joined, since the database is then the cluster's.
    void run(List<String> statements) {
        if (statements.isEmpty()) {
            return;
        }
        var query =
                statements.stream()
                        .map(statement -> statement + " AND (SELECT count(*) FROM nodes) = 1")
                        .collect(Collectors.joining(";"));
        var _ =
                server.internal()
                        .post(Map.of("database", "global", "query", query), JsonNode.class, "sql");
    }
}
