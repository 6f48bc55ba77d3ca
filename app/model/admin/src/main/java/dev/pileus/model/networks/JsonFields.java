package dev.pileus.model.networks;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.api.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A port or backend with all its fields, including those that this release does not know. Such
/// entries have no IDs, so an edit must send each of them back in full.
///
/// @param texts the fields whose values are strings; empty ones are omitted
/// @param json all other fields, as JSON
public record JsonFields(Map<String, String> texts, Map<String, String> json) {
    public static final JsonFields EMPTY = new JsonFields(Map.of(), Map.of());

    private static final Pattern FIELD =
            Pattern.compile("([^\\s:=]+)(:?=)((?:\"(?:[^\"\\\\]++|\\\\.)*+\"|\\S)++)");

    public JsonFields {
        texts = Map.copyOf(texts);
        json = Map.copyOf(json);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static JsonFields of(ObjectNode object) {
        var texts = new HashMap<String, String>();
        var json = new HashMap<String, String>();
        object.forEachEntry((key, value) -> {
            if (value.isString()) {
                texts.put(key, value.asString());
            } else if (!value.isNull()) {
                json.put(key, value.toString());
            }
        });
        texts.values().removeIf(String::isEmpty);
        // Incus adds this default to every port.
        json.remove("snat", "false");
        return new JsonFields(texts, json);
    }

    /// Parses the result of [#line].
    public static JsonFields parse(String line) {
        var object = Json.mapper().createObjectNode();
        FIELD.matcher(line)
                .results()
                .forEach(field -> {
                    if (field.group(2).equals("=")) {
                        object.put(field.group(1), field.group(3));
                    } else {
                        object.set(field.group(1), Json.mapper().readTree(field.group(3)));
                    }
                });
        return of(object);
    }

    @JsonValue
    ObjectNode toJson() {
        var object = Json.mapper().createObjectNode();
        new TreeMap<>(texts).forEach(object::put);
        new TreeMap<>(json).forEach((key, value) -> object.set(key, Json.mapper().readTree(value)));
        return object;
    }

    /// Returns the fields as `KEY=WORD` or `KEY:=JSON`.
    String line() {
        return toJson().propertyStream()
                .map(field ->
                        field.getKey()
                                + (get(field.getKey()).matches("[^\\s\"]+")
                                        ? "=" + get(field.getKey())
                                        : ":=" + field.getValue()))
                .collect(Collectors.joining(" "));
    }

    /// Returns a string field; empty if it is not set.
    public String get(String key) {
        return texts.getOrDefault(key, "");
    }

    /// Returns a field that is a list of strings.
    public List<String> list(String key) {
        return toJson().path(key).valueStream().map(JsonNode::asString).toList();
    }

    public JsonFields with(String key, String value) {
        return of(toJson().put(key, value.strip()));
    }

    public JsonFields with(String key, List<String> values) {
        var object = toJson();
        values.forEach(object.putArray(key)::add);
        return of(object);
    }
}
