package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.client.migration.MigrationApi;
import dev.pileus.client.migration.MigrationRelay;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// Sends the requests of [MigrationApi].
final class MigrationCalls implements MigrationApi {
    /// Turns off the timeouts and pings of a relayed websocket: a server answers no ping while it
    /// only writes, and reads nothing while its disk is busy.
    private static final Duration SILENCE = Duration.ofDays(7);

    private final Calls calls;

    MigrationCalls(Calls calls) {
        this.calls = calls;
    }

    @Override
    public Operation send(String project, String name, Optional<Peer> target) {
        var body = new HashMap<String, Object>(Map.of("migration", true, "live", false));
        target.ifPresent(peer -> body.put("target", peer.fields()));
        return calls.send(
                        ApiRequest.of("POST", "instances", name)
                                .query("project", project)
                                .body(body))
                .as(Operation.class);
    }

    @Override
    public Operation receive(
            String project,
            NewInstance instance,
            String member,
            boolean refresh,
            Optional<Peer> source) {
        var from = new HashMap<>(source.map(Peer::fields).orElse(Map.of()));
        from.put("type", "migration");
        from.put("mode", source.isPresent() ? "pull" : "push");
        from.put("refresh", refresh);
        from.put("base-image", instance.config().getOrDefault("volatile.base_image", ""));
        ObjectNode body = Json.mapper().valueToTree(instance);
        body.putPOJO("source", from);
        var request =
                ApiRequest.of("POST", "instances")
                        .query("project", project)
                        .query("target", member);
        return calls.withMinimumTimeout(calls.timeouts().total())
                .send(request.body(body))
                .as(Operation.class);
    }

    @Override
    public MigrationRelay.Dialer socket(Operation operation, String name) {
        var request =
                ApiRequest.of("GET", "operations", operation.id(), "websocket")
                        .query("secret", operation.text(name));
        return listener ->
                calls.withMinimumTimeout(SILENCE)
                        .open(calls.transport().addresses().first(), request, listener);
    }
}
