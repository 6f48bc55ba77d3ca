package dev.pileus.model.backup.restore;

import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The address of an instance, volume or definition on a server.
///
/// @param path the segments below `/1.0`
/// @param project empty for a cluster-wide object
/// @param member empty unless each member may have one of that name
record ApiObject(List<String> path, String project, String member) {
    ApiObject {
        path = List.copyOf(path);
    }

    static ApiObject of(String collection, String project, String name) {
        return new ApiObject(List.of(collection, name), project, "");
    }

    static ApiObject of(BackupItem.Kind kind, ImportTarget target) {
        return switch (kind) {
            case INSTANCE -> of("instances", target.project(), target.name());
            case BUCKET ->
                    new ApiObject(
                            List.of("storage-pools", target.pool(), "buckets", target.name()),
                            target.project(),
                            target.member());
            case VOLUME ->
                    new ApiObject(
                            List.of(
                                    "storage-pools",
                                    target.pool(),
                                    "volumes",
                                    StorageVolume.CUSTOM,
                                    target.name()),
                            target.project(),
                            target.member());
        };
    }

    String title() {
        return project.isEmpty()
                ? path.getLast()
                : new InstanceKey(project, path.getLast()).title();
    }

    Versioned<ObjectNode> get(ServerApi server) {
        return server.collections().at(member).get(path, project, ObjectNode.class);
    }

    Optional<ObjectNode> find(ServerApi server) {
        return Reads.ifFound(() -> get(server).value());
    }

    /// Returns the object on the server, for the read-back.
    Stored stored() {
        return new Stored(
                Phrase.verbatim(title()), now -> find(now.server()).map(ApiObject::values));
    }

    /// Returns a definition's keys, and the number of entries of its other lists and maps, such as
    /// devices or rules. Servers rewrite those entries.
    static Map<String, String> values(Object definition) {
        JsonNode fields = Json.mapper().valueToTree(definition);
        var values = new HashMap<String, String>();
        fields.forEachEntry((name, field) -> {
            if (name.equals("config")) {
                field.forEachEntry((key, value) -> values.put(key, value.asString()));
            } else if (!field.isEmpty()) {
                values.put(name, Integer.toString(field.size()));
            }
        });
        return values;
    }

    void create(ServerApi server, Object body) {
        server.collections().at(member).create(path.subList(0, path.size() - 1), project, body);
    }

    /// Changes the object, unless another client changes it meanwhile.
    void edit(ServerApi server, Consumer<ObjectNode> change) {
        var present = get(server);
        change.accept(present.value());
        server.collections().at(member).update(path, project, present.value(), present.etag());
    }
}
