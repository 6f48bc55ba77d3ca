package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/// The two ends of an instance's copy between separate servers of one product. Each end is an
/// operation that either waits for a connection or makes one. Not API.
public final class MigrationCalls {
    private static final List<String> SOCKETS = List.of("control", "fs");

    /// Turns off the timeouts and pings of a relayed websocket: a server answers no ping while it
    /// only writes, and reads nothing while its disk is busy.
    private static final Duration SILENCE = Duration.ofDays(7);

    private final Calls calls;

    MigrationCalls(Calls calls) {
        this.calls = calls;
    }

    /// A waiting operation of the other server.
    ///
    /// @param address `HOST:PORT` of that server
    /// @param certificate of that server, as PEM
    public record Peer(String address, String certificate, Operation operation) {
        private Map<String, Object> fields() {
            return Map.of(
                    "operation",
                    "https://" + address + "/1.0/operations/" + operation.id(),
                    "certificate",
                    certificate,
                    "secrets",
                    SOCKETS.stream().collect(Collectors.toMap(name -> name, operation::text)));
        }

        /// Omits the operation, whose metadata holds secrets.
        @Override
        public String toString() {
            return address;
        }
    }

    /// Begins to send the root disk and snapshots of an instance, without its memory.
    ///
    /// @param target empty to wait for a connection
    public Operation send(String project, String name, Optional<Peer> target) {
        var body = new HashMap<String, Object>(Map.of("migration", true, "live", false));
        target.ifPresent(peer -> body.put("target", peer.fields()));
        return calls.send(
                        ApiRequest.of("POST", "instances", name)
                                .query("project", project)
                                .body(body))
                .as(Operation.class);
    }

    /// Begins to receive an instance.
    ///
    /// @param member empty for automatic placement
    /// @param refresh whether to overwrite the disk and snapshots of an instance of that name
    /// @param source empty to wait for a connection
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

    /// Joins a waiting operation of this server to one of another, through this computer.
    public MigrationRelay relay(Operation sending, MigrationCalls target, Operation receiving) {
        var relay = new MigrationRelay();
        SOCKETS.forEach(name -> relay.join(socket(sending, name), target.socket(receiving, name)));
        return relay;
    }

    /// Makes a waiting operation fail now, by connecting and disconnecting; does not block. After a
    /// cancellation, Incus would keep waiting in the background with the instance locked.
    public void abandon(Operation waiting) {
        SOCKETS.forEach(name -> MigrationRelay.disconnect(socket(waiting, name)));
    }

    private MigrationRelay.Dialer socket(Operation operation, String name) {
        var request =
                ApiRequest.of("GET", "operations", operation.id(), "websocket")
                        .query("secret", operation.text(name));
        return listener ->
                calls.withMinimumTimeout(SILENCE)
                        .open(calls.transport().addresses().first(), request, listener);
    }
}
