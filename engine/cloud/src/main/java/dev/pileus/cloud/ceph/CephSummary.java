package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Health and totals, from `ceph status`.
///
/// @param states the number of placement groups in each state, such as `active+clean`
/// @param data the bytes in one copy of all objects
/// @param used raw bytes
/// @param capacity raw bytes
record CephSummary(
        String health,
        List<CephStatus.Check> checks,
        Map<String, Integer> states,
        long data,
        long used,
        long capacity) {
    CephSummary {
        checks = List.copyOf(checks);
        states = Map.copyOf(states);
    }

    static CephSummary read(CephCli ceph) {
        return ceph.read("status", CephSummary::parse);
    }

    /// Parses the output of `ceph status`. Leaves out the health checks that an administrator has
    /// muted, as Ceph's overall health does.
    static CephSummary parse(JsonNode json) {
        var health = json.required("health");
        var checks = new ArrayList<CephStatus.Check>();
        for (var entry : health.required("checks").properties()) {
            var check = entry.getValue();
            if (!check.path("muted").asBoolean(false)) {
                checks.add(
                        new CephStatus.Check(
                                entry.getKey(),
                                check.required("severity").asString().equals("HEALTH_ERR"),
                                check.required("summary").required("message").asString()));
            }
        }
        var groups = json.required("pgmap");
        var states = new HashMap<String, Integer>();
        for (var state : groups.path("pgs_by_state")) {
            states.put(state.required("state_name").asString(), state.required("count").asInt());
        }
        return new CephSummary(
                health.required("status").asString(),
                checks,
                states,
                groups.required("data_bytes").asLong(),
                groups.required("bytes_used").asLong(),
                groups.required("bytes_total").asLong());
    }

    /// Counts the placement groups whose state contains any of the given flags, such as `degraded`
    /// in `active+degraded`.
    int count(String... parts) {
        return states.entrySet().stream()
                .filter(state ->
                        Stream.of(state.getKey().split("\\+")).anyMatch(Set.of(parts)::contains))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}
