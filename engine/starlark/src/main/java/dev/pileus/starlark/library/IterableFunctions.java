package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.TokenKind;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BoundArguments;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.CallArguments;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.RangeValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.SetValue;
import dev.pileus.starlark.value.SizedValue;
import dev.pileus.starlark.value.TupleValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValueComparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The built-in functions that produce, order and combine iterables.
final class IterableFunctions {
    private IterableFunctions() {}

    /// Returns the elements of the iterable passed to `list`, `tuple` or `set`; empty if the call
    /// has no argument.
    static List<Value> elements(BuiltinCall call) {
        var arguments = call.positional(0, 1);
        return arguments.has(0) ? arguments.iterable(0).toList() : List.of();
    }

    /// Returns all arguments, which must be positional and iterable.
    static List<IterableValue> iterables(BuiltinCall call) {
        if (!call.arguments().keywords().isEmpty()) {
            throw call.error("does not accept keyword arguments");
        }
        var iterables = new ArrayList<IterableValue>();
        for (var argument : call.arguments().positional()) {
            if (!(argument instanceof IterableValue iterable)) {
                throw call.error(
                        "argument #"
                                + (iterables.size() + 1)
                                + " is not iterable: "
                                + argument.type());
            }
            iterables.add(iterable);
        }
        return iterables;
    }

    static Value all(BuiltinCall call) {
        return BoolValue.of(call.positional(1, 1).iterable(0).visit(Value::truth));
    }

    static Value any(BuiltinCall call) {
        return BoolValue.of(!call.positional(1, 1).iterable(0).visit(element -> !element.truth()));
    }

    static Value set(BuiltinCall call) {
        var elements = elements(call);
        var set = new SetValue();
        call.perform(() -> elements.forEach(set::add));
        return set;
    }

    static Value range(BuiltinCall call) {
        var arguments = call.positional(1, 3);
        long first = arguments.integer(0, 0);
        long second = arguments.integer(1, 0);
        long step = arguments.integer(2, 1);
        if (step == 0) {
            throw call.error("step argument must not be zero");
        }
        return arguments.has(1) ? new RangeValue(first, second, step) : new RangeValue(0, first, 1);
    }

    static Value reversed(BuiltinCall call) {
        return new ListValue(call.positional(1, 1).iterable(0).toList().reversed());
    }

    static Value enumerate(BuiltinCall call) {
        var arguments = call.positional(1, 2);
        var iterable = arguments.iterable(0);
        long start = arguments.integer(1, 0);
        var pairs = new ListValue(List.of());
        iterable.forEach(
                element -> pairs.append(TupleValue.of(IntValue.of(start + pairs.size()), element)));
        return pairs;
    }

    static Value zip(BuiltinCall call) {
        var iterables = iterables(call);
        long shortest =
                iterables.stream()
                        .mapToLong(each ->
                                each instanceof SizedValue sized ? sized.size() : Long.MAX_VALUE)
                        .min()
                        .orElse(0);
        var columns = iterables.stream().map(each -> new TupleValue(each.take(shortest))).toList();
        return new ListValue(
                IntStream.range(
                                0,
                                columns.stream()
                                        .mapToInt(column -> column.elements().size())
                                        .min()
                                        .orElse(0))
                        .mapToObj(row ->
                                new TupleValue(
                                        columns.stream().map(column -> column.get(row)).toList()))
                        .toList());
    }

    /// Implements the built-ins `min`, if `better` is `LESS`, and `max`, if it is `GREATER`. Of
    /// equal elements, the first is returned.
    static Value extreme(BuiltinCall call, TokenKind better) {
        var positional = call.arguments().positional();
        if (positional.isEmpty()) {
            throw StarlarkException.failure(
                    call.name() + " requires at least one positional argument");
        }
        var key = key(call, call.keywords("key"), 0);
        var source = positional.size() == 1 ? positional.getFirst() : new TupleValue(positional);
        var iterable =
                StarlarkException.prefixing(call.name() + ": ", () -> IterableValue.of(source));
        return keyed(iterable, key).stream()
                .reduce((best, next) ->
                        StarlarkException.prefixing(
                                call.name() + ": ",
                                () ->
                                        Operators.ordered(better, next.key(), best.key())
                                                ? next
                                                : best))
                .orElseThrow(() -> call.error("argument is an empty sequence"))
                .element();
    }

    /// Implements the built-in `sorted`. The sort is stable, also with `reverse=True`.
    static Value sorted(BuiltinCall call) {
        var arguments = call.bind(1, "iterable", "key", "reverse");
        var iterable = arguments.iterable(0);
        var key = key(call, arguments, 1);
        Comparator<Keyed> order =
                (left, right) -> ValueComparison.compare(left.key(), right.key(), "<");
        return new ListValue(
                keyed(iterable, key).stream()
                        .sorted(arguments.flag(2) ? order.reversed() : order)
                        .map(Keyed::element)
                        .toList());
    }

    private static UnaryOperator<Value> key(BuiltinCall call, BoundArguments arguments, int index) {
        if (!arguments.has(index)) {
            return UnaryOperator.identity();
        }
        var function = arguments.callable(index);
        return element ->
                function.call(
                        new CallArguments(
                                call.arguments().position(), List.of(element), List.of()));
    }

    private static List<Keyed> keyed(IterableValue iterable, UnaryOperator<Value> key) {
        var keyed = new ArrayList<Keyed>();
        iterable.forEach(element -> {
            RunBudget.allocate(2 * RunBudget.OBJECT);
            keyed.add(new Keyed(key.apply(element), element));
        });
        return keyed;
    }

    private record Keyed(Value key, Value element) {}
}
