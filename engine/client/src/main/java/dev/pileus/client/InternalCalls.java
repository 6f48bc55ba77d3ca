package dev.pileus.client;

import dev.pileus.client.EventStream.EventReceiver;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// `/internal`: the API between Pileus cluster members, and between the admin tool and its member.
/// Not a stable interface, and other servers do not implement most of it.
public final class InternalCalls {
    private static final String IMAGE_HOLDERS =
            """
            SELECT DISTINCT images.fingerprint || ' ' || nodes.name FROM images_nodes
            JOIN images ON images.id = images_nodes.image_id
            JOIN nodes ON nodes.id = images_nodes.node_id ORDER BY nodes.name\
            """;

    private final Calls calls;

    InternalCalls(Calls calls) {
        this.calls = calls;
    }

    /// Starts a shutdown of the member's daemon, and returns before it completes.
    ///
    /// @param force whether to skip the evacuation and the wait for running operations
    public void shutdown(boolean force) {
        calls.send(
                request("PUT", "shutdown")
                        .query("force", Boolean.toString(force))
                        .query("wait", "false"));
    }

    /// Checks that the member's daemon has finished starting.
    ///
    /// @throws ClientException if it has not
    public void ready() {
        calls.send(request("GET", "ready"));
    }

    /// Posts a JSON body to `/internal/PATH` and deserializes the response's metadata.
    public <T> T post(Object document, Class<T> shape, String... path) {
        return calls.send(request("POST", path).body(document)).as(shape);
    }

    /// Returns an SQL dump of one of the member's databases, `global` or `local`.
    ///
    /// @param rows whether to include the rows, or only the schema
    public String sql(String database, boolean rows) {
        var request = request("GET", "sql").query("database", database);
        return calls.send(request.query("schema", rows ? "0" : "1")).as(SqlText.class).text();
    }

    /// Runs an SQL query on one of the databases.
    ///
    /// @return the first column of each row
    /// @throws ClientException if the server allows this only over the unix socket (Incus 6.0, LXD)
    public List<String> select(String database, String query) {

        // Reads the key "Results" with a capital letter, as Incus and LXD write it.
        return calls.send(query(database, query))
                .as(JsonNode.class)
                .path("Results")
                .valueStream()
                .flatMap(result -> result.path("rows").valueStream())
                .map(row -> row.path(0).asString(""))
                .toList();
    }

    /// Returns the members that hold a copy of each image, by fingerprint. Queries the database,
    /// since the public API does not report this.
    ///
    /// @throws ClientException where only the unix socket gives access to the database
    public Map<String, List<String>> imageHolders() {
        return select("global", IMAGE_HOLDERS).stream()
                .map(row -> row.split(" ", 2))
                .collect(
                        Collectors.groupingBy(
                                row -> row[0],
                                Collectors.mapping(row -> row[1], Collectors.toList())));
    }

    /// Writes a text for SQL, in hexadecimal, since the route splits a query at every semicolon.
    public static String literal(String text) {
        return "CAST(x'"
                + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))
                + "' AS TEXT)";
    }

    /// Returns whether a request is a single `SELECT`, which only reads although it is a `POST`.
    static boolean isSelect(ApiRequest request) {
        return request.body() instanceof Map<?, ?> body
                && body.get("query") instanceof String text
                && text.matches("SELECT [^;]*")
                && request.equals(query("global", text));
    }

    private static ApiRequest query(String database, String query) {
        return request("POST", "sql").body(Map.of("database", database, "query", query));
    }

    private record SqlText(String text) {}

    /// Sends `DELETE /internal/PATH`.
    public void delete(String... path) {
        calls.send(request("DELETE", path));
    }

    /// Subscribes to the events of one member.
    ///
    /// @param relayed whether to include the events that it receives from other members
    public EventStream events(boolean relayed, EventReceiver receiver) {
        return EventStream.start(
                calls,
                ApiRequest.of("GET", "events")
                        .query("all-projects", "true")
                        .query("relayed", relayed ? "true" : ""),
                receiver);
    }

    private static ApiRequest request(String method, String... path) {
        var segments = Stream.concat(Stream.of("internal"), Stream.of(path)).toList();
        return new ApiRequest(method, segments, new LinkedHashMap<>(), null, "");
    }
}
