package dev.pileus.scriptlet;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.base.PackagedText;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.DictValue;
import dev.pileus.starlark.value.FloatValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts records of the API to Starlark values by the types in `api-types.txt`.
///
/// A scriptlet sees exactly the fields that Incus has. A field that the Java record lacks has its
/// zero value, and a field that Incus lacks is hidden.
final class ApiValues implements ValueSource {
    /// The interpreter steps charged when a scriptlet requests cluster data, which may take a
    /// database query or a network call.
    private static final int STEPS_PER_QUESTION = 5_000;

    /// The type of each field, by the name of the record's type.
    private static final Map<String, Map<String, String>> TYPES = readTypes();

    @Override
    public int stepsPerQuestion() {
        return STEPS_PER_QUESTION;
    }

    /// Converts an API record to a Starlark value with all its fields at once, and charges their
    /// memory to the current run's budget.
    @Override
    public Value of(String type, Object source) {
        return convert(type, tree(source), ApiValues::record);
    }

    /// Returns the JSON of a record or list. Instances lose their status, state and snapshots,
    /// since Incus gives scriptlets only the database record.
    static JsonNode tree(Object source) {
        return switch (source) {
            case JsonNode json -> json;
            case List<?> list ->
                    Json.mapper()
                            .createArrayNode()
                            .addAll(list.stream().map(ApiValues::tree).toList());
            case Instance instance ->
                    Json.mapper()
                            .<ObjectNode>valueToTree(instance)
                            .remove(List.of("status", "status_code", "state", "snapshots"));
            default -> Json.mapper().valueToTree(source);
        };
    }

    /// Returns the type of each field of a record, in the order of their declaration.
    static Map<String, String> fieldsOf(String type) {
        return Objects.requireNonNull(TYPES.get(type), type);
    }

    /// Converts JSON to the Starlark value of a type in the notation of `api-types.txt`.
    ///
    /// @param records converts a record, given its type
    static Value convert(String type, JsonNode json, BiFunction<String, JsonNode, Value> records) {
        boolean absent = json.isMissingNode() || json.isNull();
        if (type.startsWith("?")) {
            return absent ? NoneValue.NONE : convert(type.substring(1), json, records);
        }
        if (type.startsWith("[]")) {
            return new ListValue(
                    json.valueStream()
                            .map(element -> convert(type.substring(2), element, records))
                            .toList());
        }
        if (type.startsWith("{}")) {
            var dict = new DictValue();
            for (var key : new TreeSet<>(json.propertyNames())) {
                dict.put(StringValue.of(key), convert(type.substring(2), json.path(key), records));
            }
            return dict;
        }
        return switch (type) {
            case "string" -> StringValue.of(absent ? "" : json.asString());
            case "int" -> IntValue.of(absent ? 0 : json.asLong());
            case "float" -> new FloatValue(absent ? 0 : json.asDouble());
            case "bool" -> BoolValue.of(!absent && json.asBoolean());
            default -> records.apply(type, json);
        };
    }

    private static Value record(String type, JsonNode json) {
        var fields = new LinkedHashMap<String, Value>();
        fieldsOf(type)
                .forEach((name, fieldType) ->
                        fields.put(name, convert(fieldType, json.path(name), ApiValues::record)));
        RunBudget.allocate((3L + 2L * fields.size()) * RunBudget.OBJECT);
        return new RecordValue(
                type, fields.keySet(), name -> Objects.requireNonNull(fields.get(name)));
    }

    private static Map<String, Map<String, String>> readTypes() {
        return PackagedText.read(ApiValues.class, "api-types.txt")
                .replaceAll("\\R +", " ")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" ", -1)))
                .collect(
                        Collectors.toUnmodifiableMap(
                                List::getFirst, words -> fields(words.subList(1, words.size()))));
    }

    private static Map<String, String> fields(List<String> declarations) {
        var fields = new LinkedHashMap<String, String>();
        for (var declaration : declarations) {
            var parts = declaration.split(":", -1);
            fields.put(parts[0], parts.length > 1 ? parts[1] : "string");
        }
        return fields;
    }
}
