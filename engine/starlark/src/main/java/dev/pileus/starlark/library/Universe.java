package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.TokenKind;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.BuiltinFunction;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.FloatValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.SizedValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.TupleValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The constants and functions that every program can use.
public final class Universe {
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /// Starlark's built-in constants and functions by name. `print` discards its output; a host
    /// application that wants the output predeclares its own `print`.
    public static final Map<String, Value> VALUES =
            Map.ofEntries(
                    Map.entry("None", NoneValue.NONE),
                    Map.entry("True", BoolValue.TRUE),
                    Map.entry("False", BoolValue.FALSE),
                    function("abs", Universe::abs),
                    function("all", IterableFunctions::all),
                    function("any", IterableFunctions::any),
                    function("bool", call -> BoolValue.of(call.positional(0, 1).get(0).truth())),
                    function("bytes", Conversions::toBytes),
                    function("chr", Conversions::chr),
                    function("dict", DictMethods::create),
                    function("dir", Universe::dir),
                    function("enumerate", IterableFunctions::enumerate),
                    function("fail", Universe::fail),
                    function("float", Conversions::toFloat),
                    function("getattr", Universe::getAttribute),
                    function("hasattr", Universe::hasAttribute),
                    function("hash", Universe::hash),
                    function("int", Conversions::toInt),
                    function("len", Universe::length),
                    function("list", call -> new ListValue(IterableFunctions.elements(call))),
                    function("max", call -> IterableFunctions.extreme(call, TokenKind.GREATER)),
                    function("min", call -> IterableFunctions.extreme(call, TokenKind.LESS)),
                    function("ord", Conversions::ord),
                    Map.entry("print", print(_ -> {})),
                    function("range", IterableFunctions::range),
                    function("repr", call -> new ValuePrinter().repr(call.single()).toValue()),
                    function("reversed", IterableFunctions::reversed),
                    function("set", IterableFunctions::set),
                    function("sorted", IterableFunctions::sorted),
                    function("str", Conversions::toStr),
                    function("tuple", call -> new TupleValue(IterableFunctions.elements(call))),
                    function("type", call -> StringValue.of(call.single().type())),
                    function("zip", IterableFunctions::zip));

    private Universe() {}

    /// Returns a `print` function that passes each line to the given consumer.
    public static Value print(Consumer<String> lines) {
        return new BuiltinFunction(
                "print",
                call -> {
                    lines.accept(message(call));
                    return NoneValue.NONE;
                });
    }

    private static Map.Entry<String, Value> function(
            String name, Function<BuiltinCall, Value> body) {
        return Map.entry(name, new BuiltinFunction(name, body));
    }

    private static Value fail(BuiltinCall call) {
        throw new StarlarkException(StarlarkException.Kind.FAIL, "fail: " + message(call));
    }

    private static String message(BuiltinCall call) {
        var options = call.keywords("sep");
        var separator = options.has(0) ? options.string(0).octets() : " ";
        var out = new ValuePrinter();
        var before = "";
        for (var argument : call.arguments().positional()) {
            out.append(before).str(argument);
            before = separator;
        }
        return out.toValue().text();
    }

    private static Value abs(BuiltinCall call) {
        return switch (call.single()) {
            case IntValue integer -> IntValue.of(integer.big().abs());
            case FloatValue(double number) -> new FloatValue(Math.abs(number));
            case Value other ->
                    throw StarlarkException.failure("got " + other.type() + ", want int or float");
        };
    }

    private static Value length(BuiltinCall call) {
        var value = call.single();
        if (value instanceof SizedValue sized) {
            return IntValue.of(sized.size());
        }
        throw call.error("value of type " + value.type() + " has no len");
    }

    /// Implements the built-in `hash` with the algorithms that the Starlark specification
    /// prescribes: Java's `String.hashCode` for strings, FNV-1a for bytes.
    private static Value hash(BuiltinCall call) {
        return switch (call.single()) {
            case StringValue string -> IntValue.of(string.text().hashCode());
            case BytesValue(String octets) -> {
                RunBudget.scan(octets.length());
                int hash =
                        octets.chars()
                                .reduce(FNV_OFFSET, (sum, octet) -> (sum ^ octet) * FNV_PRIME);
                yield IntValue.of(Integer.toUnsignedLong(hash));
            }
            case Value other -> throw call.error("got " + other.type() + ", want string or bytes");
        };
    }

    private static Value dir(BuiltinCall call) {
        return new ListValue(
                ValueAttributes.names(call.single()).stream().map(StringValue::of).toList());
    }

    private static Value getAttribute(BuiltinCall call) {
        var arguments = call.positional(2, 3);
        var name = arguments.string(1).text();
        return arguments.has(2)
                ? findQuietly(arguments.get(0), name).orElse(arguments.get(2))
                : call.named(() -> ValueAttributes.get(arguments.get(0), name));
    }

    private static Value hasAttribute(BuiltinCall call) {
        var arguments = call.positional(2, 2);
        return BoolValue.of(findQuietly(arguments.get(0), arguments.string(1).text()).isPresent());
    }

    /// Looks up a field or method for `hasattr`, or for `getattr` with a default. An evaluation
    /// error from the lookup counts as an absent attribute.
    private static Optional<Value> findQuietly(Value receiver, String name) {
        try {
            return ValueAttributes.find(receiver, name);
        } catch (StarlarkException e) {
            if (e.kind() != StarlarkException.Kind.EVALUATION) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
