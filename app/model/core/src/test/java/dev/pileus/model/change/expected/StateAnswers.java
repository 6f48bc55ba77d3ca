package dev.pileus.model.change.expected;

import dev.pileus.api.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes a server's answers about the state of an instance.
final class StateAnswers {
    private StateAnswers() {}

    /// Returns a state with addresses, each of which is on `eth0` unless it starts with `NAME=`.
    static String state(int processes, String... addresses) {
        var byName = new HashMap<String, List<Object>>();
        for (var one : addresses) {
            var parts = (one.contains("=") ? one : "eth0=" + one).split("=", 2);
            byName.computeIfAbsent(parts[0], _ -> new ArrayList<>())
                    .add(Map.of("scope", "global", "address", parts[1]));
        }
        var network = new HashMap<String, Object>();
        byName.forEach(
                (name, held) -> network.put(name, Map.of("host_name", "veth", "addresses", held)));
        return Json.mapper().writeValueAsString(Map.of("processes", processes, "network", network));
    }
}
