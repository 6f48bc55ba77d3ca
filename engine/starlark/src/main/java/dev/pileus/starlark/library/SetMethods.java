package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.SetValue;
import dev.pileus.starlark.value.Value;
import java.util.function.Consumer;
import java.util.function.Function;

/// The methods of Starlark sets, such as `add` and `union`.
final class SetMethods {
    static final MethodTable<SetValue> TABLE =
            new MethodTable<>(SetValue.class)
                    .with("add", (set, call) -> change(call, set::add))
                    .plain("clear", SetMethods::clear)
                    .with("difference", (set, call) -> combine(call, set::difference))
                    .with("discard", (set, call) -> change(call, set::remove))
                    .with("intersection", (set, call) -> combine(call, set::intersection))
                    .with(
                            "issubset",
                            (set, call) ->
                                    combine(
                                            call,
                                            other ->
                                                    BoolValue.of(
                                                            set.intersection(other).size()
                                                                    == set.size())))
                    .with(
                            "issuperset",
                            (set, call) ->
                                    combine(call, other -> BoolValue.of(set.containsAll(other))))
                    .plain("pop", SetMethods::pop)
                    .with("remove", (set, call) -> change(call, element -> remove(set, element)))
                    .with(
                            "symmetric_difference",
                            (set, call) -> combine(call, set::symmetricDifference))
                    .with("union", SetMethods::union)
                    .with("update", SetMethods::update);

    private SetMethods() {}

    private static Value change(BuiltinCall call, Consumer<Value> action) {
        var element = call.single();
        return call.perform(() -> action.accept(element));
    }

    private static Value combine(BuiltinCall call, Function<IterableValue, Value> operation) {
        var other = call.positional(1, 1).iterable(0);
        return call.named(() -> operation.apply(other));
    }

    private static Value clear(SetValue set) {
        if (set.size() > 0) {
            set.clear();
        }
        return NoneValue.NONE;
    }

    private static Value pop(SetValue set) {
        var first = set.firstKey().orElseThrow(() -> StarlarkException.failure("empty set"));
        remove(set, first);
        return first;
    }

    private static void remove(SetValue set, Value element) {
        if (set.remove(element).isEmpty()) {
            throw StarlarkException.failure("missing key");
        }
    }

    private static Value union(SetValue set, BuiltinCall call) {
        var result = SetValue.copyOf(set);
        update(result, call);
        return result;
    }

    private static Value update(SetValue set, BuiltinCall call) {
        var sources = IterableFunctions.iterables(call);
        return call.perform(() -> sources.forEach(source -> source.forEach(set::add)));
    }
}
