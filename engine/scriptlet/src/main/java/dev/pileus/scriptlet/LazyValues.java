package dev.pileus.scriptlet;

import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Converts each field of an API record to a Starlark value when a scriptlet first reads it, and
/// reports the read to a listener. Suits records that stay in memory anyway, since their size is
/// not charged to the run's memory budget. Not thread-safe.
final class LazyValues implements ValueSource {
    /// The Starlark execution steps charged for converting one API record to JSON.
    private static final int STEPS_PER_TREE = 150;

    private final IdentityHashMap<Object, JsonNode> trees = new IdentityHashMap<>();
    private final Consumer<String> reads;

    /// Creates a converter that reports which fields the scriptlet reads.
    ///
    /// @param reads receives the type and field of each read, as in `ResourcesMemory.used`
    LazyValues(Consumer<String> reads) {
        this.reads = reads;
    }

    @Override
    public int stepsPerQuestion() {
        return 20;
    }

    @Override
    public Value of(String type, Object source) {
        if (source instanceof List<?> records) {
            RunBudget.step(records.size());
            var element = type.substring("[]".length());
            return new ListValue(
                    records.stream().map(one -> record(element, () -> tree(one))).toList());
        }
        return source instanceof Integer count
                ? IntValue.of(count)
                : record(type, () -> tree(source));
    }

    private JsonNode tree(Object source) {
        return trees.computeIfAbsent(
                source,
                _ -> {
                    RunBudget.step(STEPS_PER_TREE);
                    return ApiValues.tree(source);
                });
    }

    private Value nested(String type, JsonNode json) {
        return record(type, () -> json);
    }

    private Value record(String type, Supplier<JsonNode> json) {
        RunBudget.allocate(3L * RunBudget.OBJECT);
        Map<String, Value> converted = new HashMap<>();
        var fields = ApiValues.fieldsOf(type);
        return new RecordValue(
                type,
                fields.keySet(),
                name ->
                        converted.computeIfAbsent(
                                name,
                                _ -> {
                                    reads.accept(type + "." + name);
                                    return ApiValues.convert(
                                            fields.getOrDefault(name, ""),
                                            json.get().path(name),
                                            this::nested);
                                }));
    }
}
