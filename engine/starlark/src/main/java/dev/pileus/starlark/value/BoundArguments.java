package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.util.List;
import java.util.Map;

/// The arguments of a built-in function by the index of their parameter, with checks of their
/// types.
public final class BoundArguments {
    private final String function;
    private final List<String> names;
    private final Map<Integer, Value> values;

    /// Creates the arguments of one call of a built-in function.
    ///
    /// @param names the parameter names for error messages; empty if the parameters are only
    ///   positional, and so are reported by number
    BoundArguments(String function, List<String> names, Map<Integer, Value> values) {
        this.function = function;
        this.names = names;
        this.values = values;
    }

    /// Returns whether an argument was given.
    public boolean has(int index) {
        return values.containsKey(index);
    }

    /// Returns whether an argument was given and is not `None`.
    public boolean isSet(int index) {
        return !(get(index) instanceof NoneValue);
    }

    /// Returns an argument, or `None` if it was omitted.
    public Value get(int index) {
        return values.getOrDefault(index, NoneValue.NONE);
    }

    public StringValue string(int index) {
        return as(index, StringValue.class, "string");
    }

    public IterableValue iterable(int index) {
        return as(index, IterableValue.class, "iterable");
    }

    public CallableValue callable(int index) {
        return as(index, CallableValue.class, "callable");
    }

    /// Returns a bool argument; false if it was omitted.
    public boolean flag(int index) {
        return has(index) && as(index, BoolValue.class, "bool").truth();
    }

    /// Returns an int argument, or the fallback if it was omitted.
    public long integer(int index, long fallback) {
        return has(index)
                ? StarlarkException.prefixing(prefix(index), () -> IntValue.toInt64(get(index)))
                : fallback;
    }

    private <T extends Value> T as(int index, Class<T> type, String wanted) {
        var value = get(index);
        if (!type.isInstance(value)) {
            throw StarlarkException.failure(
                    prefix(index) + "got " + value.type() + ", want " + wanted);
        }
        return type.cast(value);
    }

    private String prefix(int index) {
        return function
                + ": for parameter "
                + (names.isEmpty() ? String.valueOf(index + 1) : names.get(index))
                + ": ";
    }
}
