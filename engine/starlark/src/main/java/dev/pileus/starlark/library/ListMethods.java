package dev.pileus.starlark.library;

import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValueComparison;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// The methods of Starlark lists, such as `append` and `pop`.
final class ListMethods {
    static final MethodTable<ListValue> TABLE =
            new MethodTable<>(ListValue.class)
                    .with("append", ListMethods::append)
                    .plain("clear", ListMethods::clear)
                    .with("extend", ListMethods::extend)
                    .with("index", ListMethods::index)
                    .with("insert", ListMethods::insert)
                    .with("pop", ListMethods::pop)
                    .with("remove", ListMethods::remove);

    private ListMethods() {}

    private static Value append(ListValue list, BuiltinCall call) {
        var element = call.single();
        return call.perform(() -> list.append(element));
    }

    private static Value clear(ListValue list) {
        list.clear();
        return NoneValue.NONE;
    }

    private static Value extend(ListValue list, BuiltinCall call) {
        var more = call.positional(1, 1).iterable(0);
        return call.perform(() -> list.extend(more, "extend"));
    }

    private static Value index(ListValue list, BuiltinCall call) {
        var arguments = call.positional(1, 3);
        var span = Subscripts.Span.of(call, arguments, 1, list.size());
        return IntValue.of(
                find(list, arguments.get(0), span)
                        .orElseThrow(() -> call.error("value not in list")));
    }

    private static Value insert(ListValue list, BuiltinCall call) {
        var arguments = call.positional(2, 2);
        long index = arguments.integer(0, 0);
        int place = Math.clamp(index < 0 ? index + list.size() : index, 0, (int) list.size());
        return call.perform(() -> list.insert(place, arguments.get(1)));
    }

    private static Value pop(ListValue list, BuiltinCall call) {
        var index = IntValue.of(call.positional(0, 1).integer(0, list.size() - 1));
        return call.named(() -> list.remove((int) Subscripts.index(list, index), "pop from"));
    }

    private static Value remove(ListValue list, BuiltinCall call) {
        int index =
                find(list, call.single(), new Subscripts.Span(0, (int) list.size()))
                        .orElseThrow(() -> call.error("element not found"));
        return call.perform(() -> list.remove(index, "remove from"));
    }

    private static OptionalInt find(ListValue list, Value element, Subscripts.Span span) {
        return IntStream.range(span.from(), span.to())
                .filter(index -> ValueComparison.equal(list.get(index), element))
                .findFirst();
    }
}
