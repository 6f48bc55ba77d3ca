package dev.pileus.bench;

import dev.pileus.api.Json;
import dev.pileus.bench.WriteLog.Outcome;
import dev.pileus.bench.WriteLog.Write;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Sets a key of profiles, instances and members as the stock clients do: `GET`, then `PUT`. The
/// three kinds have equal shares, and half of the writes carry the ETag. Thread-safe.
final class WriteMix {
    /// The number of profiles, and of stopped instances, each of which uses one of them.
    private static final int OBJECTS = 10;

    private static final String KEY = "user.bench";
    private static final List<String> WRITABLE =
            List.of(
                    "architecture",
                    "config",
                    "description",
                    "devices",
                    "ephemeral",
                    "failure_domain",
                    "groups",
                    "profiles",
                    "roles",
                    "stateful");

    private final RealCluster cluster;
    private final List<List<String>> pathsByKind;
    private final WriteLog log = new WriteLog();

    /// Creates the profiles and instances.
    WriteMix(RealCluster cluster) {
        this.cluster = cluster;
        var members = cluster.members();
        var profiles = new ArrayList<String>();
        var instances = new ArrayList<String>();
        for (var i = 0; i < OBJECTS; i++) {
            var name = "mix" + i;
            var member = members.get(i % members.size()).name();
            cluster.client("profile", "create", name);
            cluster.client("init", "--empty", name, "-p=default", "-p=" + name, "--target", member);
            profiles.add("/1.0/profiles/" + name);
            instances.add("/1.0/instances/" + name);
        }
        var paths = members.stream().map(member -> "/1.0/cluster/members/" + member.name());
        pathsByKind = List.of(profiles, instances, paths.toList());
    }

    private WriteMix(RealCluster cluster, List<List<String>> pathsByKind) {
        this.cluster = cluster;
        this.pathsByKind = pathsByKind;
    }

    /// Returns a mix on the same objects whose log is empty.
    WriteMix withNewLog() {
        return new WriteMix(cluster, pathsByKind);
    }

    WriteLog log() {
        return log;
    }

    /// Makes the next write of a client's sequence, and returns whether the server confirmed it.
    /// Starts again with the `GET` after a conflict.
    ///
    /// @param sequence the client's seeded source of objects
    boolean write(SocketRequests connection, Random sequence) throws IOException {
        var paths = pathsByKind.get(sequence.nextInt(pathsByKind.size()));
        var path = paths.get(sequence.nextInt(paths.size()));
        var conditional = sequence.nextBoolean();
        // A sequence may be used twice on one cluster, and a server need not store an equal value.
        var value = UUID.randomUUID().toString();
        Outcome outcome;
        do {
            var began = System.nanoTime();
            var found = connection.send("GET", path, "", "");
            var replaced = "";
            if (found.metadata() instanceof ObjectNode object) {
                replaced = value(object);
                object.retain(WRITABLE).withObjectProperty("config").put(KEY, value);
                var body = Json.mapper().writeValueAsString(object);
                outcome = put(connection, path, body, conditional ? found.etag() : "");
            } else {
                outcome = log.error(found.text());
            }
            log.add(
                    new Write(
                            path, replaced, value, conditional, outcome, began, System.nanoTime()));
        } while (outcome == Outcome.CONFLICT);
        return outcome == Outcome.CONFIRMED;
    }

    private Outcome put(SocketRequests connection, String path, String body, String etag)
            throws IOException {
        var answer = connection.send("PUT", path, body, etag);
        if (answer.status() == 202) {
            var wait = "/1.0/operations/" + answer.metadata().path("id").asString() + "/wait";
            answer = connection.send("GET", wait, "", "");
            if (answer.metadata().path("status_code").asInt(0) != 200) {
                return answer.text().contains("ETag") ? Outcome.CONFLICT : log.error(answer.text());
            }
        }
        return switch (answer.status()) {
            case 200 -> Outcome.CONFIRMED;
            case 412 -> Outcome.CONFLICT;
            default -> log.error(answer.text());
        };
    }

    /// Reads every object through every member, and counts the answers that lack its last write.
    long missing() {
        var missing = 0L;
        for (var member : cluster.members()) {
            try (var connection = new SocketRequests(cluster.socket(member.name()))) {
                for (var path : pathsByKind.stream().flatMap(List::stream).toList()) {
                    var found = value(connection.send("GET", path, "", "").metadata());
                    missing += log.canBeLast(path, found) ? 0 : 1;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return missing;
    }

    private static String value(JsonNode object) {
        return object.path("config").path(KEY).asString("");
    }
}
