package dev.pileus.server.instances;

import dev.pileus.api.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Makes the requests of a pull one by one, where a test needs more control than a client gives.
final class CopyCalls {
    private CopyCalls() {}

    /// Offers an instance, and returns the `source` with which another server pulls it.
    ///
    /// @param address at which the other server is to reach this one
    static Map<String, Object> offer(LoneServer server, String instance, String address) {
        var operation =
                read(
                        server.incus(
                                "query",
                                "-X",
                                "POST",
                                "-d",
                                "{\"migration\": true}",
                                "/1.0/instances/" + instance));
        var source = new TreeMap<String, Object>();
        source.put("type", "migration");
        source.put("mode", "pull");
        source.put(
                "operation",
                "https://%s/1.0/operations/%s"
                        .formatted(address, operation.path("id").stringValue()));
        source.put("secrets", operation.path("metadata"));
        source.put("certificate", certificate(server));
        return source;
    }

    static String certificate(LoneServer server) {
        return read(server.incus("query", "/1.0")).at("/environment/certificate").stringValue();
    }

    /// Returns the body of a request for a new instance.
    static String creation(String name, Map<String, Object> source) {
        return Json.mapper().writeValueAsString(Map.of("name", name, "source", source));
    }

    static JsonNode read(String text) {
        return Json.mapper().readTree(text);
    }

    /// Returns the names in a pool's folder of containers, including temporary ones.
    static List<String> containers(Path stateDir) throws IOException {
        var folder = stateDir.resolve("storage-pools/default/containers");
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }
}
