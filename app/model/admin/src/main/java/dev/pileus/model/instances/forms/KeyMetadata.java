package dev.pileus.model.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Json;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// A server's description of its keys, with the fields for which [ConfigKeys] has no component.
public final class KeyMetadata {
    public static final KeyMetadata NONE = of(Json.mapper().createObjectNode());

    private final ConfigKeys plain;
    private final JsonNode configs;

    private KeyMetadata(ConfigKeys plain, JsonNode configs) {
        this.plain = plain;
        this.configs = configs;
    }

    static KeyMetadata of(JsonNode answer) {
        return new KeyMetadata(
                Json.mapper().treeToValue(answer, ConfigKeys.class), answer.path("configs"));
    }

    /// Reads the metadata; [#NONE] from a server that has none. Blocks.
    public static KeyMetadata read(ServerApi server, Capabilities capabilities) {
        return capabilities.describesKeys()
                ? of(
                        server.collections()
                                .get(List.of("metadata", "configuration"), "", JsonNode.class)
                                .value())
                : NONE;
    }

    public ConfigKeys plain() {
        return plain;
    }

    /// Returns the keys of all groups of an entity, such as `instance`.
    public List<FormKey> keys(String entity) {
        return configs.path(entity).propertyNames().stream()
                .flatMap(group -> keys(entity, group).stream())
                .toList();
    }

    /// Returns the keys of one group, such as `disk` of `devices`; names may be templates.
    public List<FormKey> keys(String entity, String group) {
        return configs.path(entity)
                .path(group)
                .path("keys")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .map(entry -> key(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static FormKey key(String name, JsonNode told) {
        var usual = text(told, text(told, "default").isEmpty() ? "defaultdesc" : "default");
        return new FormKey(
                name,
                Phrase.verbatim(name),
                text(told, "type"),
                usual.matches("-|empty") ? "" : usual,
                text(told, "shortdesc"),
                List.of(),
                new FormKey.Reach(text(told, "liveupdate"), text(told, "condition"), false));
    }

    private static String text(JsonNode told, String field) {
        return told.path(field).asString("").replace("`", "").strip();
    }
}
