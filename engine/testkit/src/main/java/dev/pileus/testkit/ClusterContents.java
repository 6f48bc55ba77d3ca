package dev.pileus.testkit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// The objects and settings of a cluster at one moment, without the fields that change by
/// themselves. Objects inside other projects and pools are covered by their project or pool.
///
/// @param objects the fields of each object by its URL; an object comes before those that it uses
record ClusterContents(Map<String, Map<String, Object>> objects) {
    private static final String OPERATIONS = "/1.0/operations/";

    /// Fields that are ignored: database roles change with elections, and timestamps and `used_by`
    /// follow from other objects.
    private static final Set<String> VOLATILE_FIELDS =
            Set.of("used_by", "last_used_at", "updated_at", "message", "database");

    ClusterContents {
        objects = Collections.unmodifiableMap(new LinkedHashMap<>(objects));
    }

    /// Reads a cluster whose daemons are all running.
    ///
    /// @throws java.io.UncheckedIOException when a member does not answer
    static ClusterContents of(RealCluster cluster) {
        var reader = new Reader(cluster, new LinkedHashMap<>());
        reader.add("/1.0/instances", "name", _ -> true);
        reader.add(
                "/1.0/storage-pools/default/volumes",
                ClusterContents::volumeKey,
                is("type", "custom"));
        reader.add("/1.0/images/aliases", "name", _ -> true);
        reader.add("/1.0/images", "fingerprint", _ -> true);
        reader.add("/1.0/profiles", "name", _ -> true);
        reader.add("/1.0/certificates", "fingerprint", _ -> true);
        reader.add("/1.0/projects", "name", _ -> true);
        reader.add("/1.0/networks", "name", is("managed", "true"));
        reader.add("/1.0/storage-pools", "name", _ -> true);
        reader.add("/1.0/cluster/groups", "name", _ -> true);
        reader.add("/1.0/cluster/members", "server_name", _ -> true);
        reader.addTokens();
        cluster.members().forEach(member -> reader.addServer(member.name()));
        return new ClusterContents(reader.objects());
    }

    /// Returns the URLs of the objects that the baseline lacks, in an order that allows deleting
    /// them.
    List<String> addedSince(ClusterContents baseline) {
        return objects.keySet().stream().filter(url -> !baseline.objects.containsKey(url)).toList();
    }

    /// Describes each object that was added, removed or changed since the baseline.
    List<String> differencesFrom(ClusterContents baseline) {
        var differences = new ArrayList<String>();
        addedSince(baseline).forEach(url -> differences.add(url + " was added"));
        baseline.objects.forEach((url, before) -> {
            var now = objects.get(url);
            if (now == null) {
                // Ignores a token operation that is gone: on LXD the baseline can still list a used
                // token.
                if (!url.startsWith(OPERATIONS)) {
                    differences.add(url + " was removed");
                }
            } else if (!now.equals(before)) {
                differences.add("%s changed from %s to %s".formatted(url, before, now));
            }
        });
        return differences;
    }

    private static String volumeKey(JsonNode volume) {
        return "custom/%s?target=%s"
                .formatted(volume.path("name").asString(), volume.path("location").asString());
    }

    private static Predicate<JsonNode> is(String field, String value) {
        return object -> object.path(field).asString().equals(value);
    }

    /// Returns an API object's fields without those that change by themselves. Arrays become sets,
    /// since servers return them in any order.
    private static Map<String, Object> stableFields(JsonNode object) {
        var fields = new LinkedHashMap<String, Object>();
        for (var field : object.properties()) {
            if (!VOLATILE_FIELDS.contains(field.getKey())) {
                var value = field.getValue();
                fields.put(
                        field.getKey(),
                        value.isArray()
                                ? value.valueStream()
                                        .filter(item -> !isDatabaseRole(item))
                                        .collect(Collectors.toSet())
                                : value);
            }
        }
        return fields;
    }

    private static boolean isDatabaseRole(JsonNode item) {
        return item.isString() && item.asString().matches("database(-leader|-voter|-standby)?");
    }

    private record Reader(RealCluster cluster, Map<String, Map<String, Object>> objects) {
        void add(String collection, String keyField, Predicate<JsonNode> included) {
            add(collection, object -> object.path(keyField).asString(), included);
        }

        void add(String collection, Function<JsonNode, String> key, Predicate<JsonNode> included) {
            for (var object : list(collection)) {
                if (included.test(object)) {
                    objects.put(collection + "/" + key.apply(object), stableFields(object));
                }
            }
        }

        /// Records the unused join tokens and trust tokens, which the API lists as running
        /// operations.
        void addTokens() {
            for (var operation : list("/1.0/operations").path("running")) {
                if (is("class", "token").test(operation)) {
                    objects.put(OPERATIONS + operation.path("id").asString(), Map.of());
                }
            }
        }

        /// Records the server configuration and certificate fingerprint of one member, since some
        /// server keys are stored per member.
        void addServer(String member) {
            var server = cluster.query(member, "/1.0");
            objects.put(
                    "/1.0?target=" + member,
                    Map.of(
                            "config", server.path("config"),
                            "certificate", server.at("/environment/certificate_fingerprint")));
        }

        private JsonNode list(String collection) {
            return cluster.query(cluster.members().getFirst().name(), collection + "?recursion=1");
        }
    }
}
