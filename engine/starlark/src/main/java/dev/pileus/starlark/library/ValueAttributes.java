package dev.pileus.starlark.library;

import dev.pileus.starlark.source.Spelling;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.DictValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.SetValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.StructuredValue;
import dev.pileus.starlark.value.Value;
import java.util.List;
import java.util.Optional;

/// Implements `x.name`: the methods of built-in types and the fields of a host's values.
public final class ValueAttributes {
    private ValueAttributes() {}

    public static Value get(Value receiver, String name) {
        return find(receiver, name)
                .orElseThrow(() ->
                        StarlarkException.failure(
                                receiver.type()
                                        + " has no ."
                                        + name
                                        + " field or method"
                                        + Spelling.hint(name, names(receiver), ".")));
    }

    static Optional<Value> find(Value receiver, String name) {
        return receiver instanceof StructuredValue structure
                ? structure.field(name)
                : methods(receiver).flatMap(table -> table.bind(receiver, name));
    }

    /// Returns the names of a value's fields or methods in alphabetical order.
    static List<String> names(Value receiver) {
        var names =
                receiver instanceof StructuredValue structure
                        ? structure.fieldNames()
                        : methods(receiver).map(MethodTable::names).orElse(List.of());
        return names.stream().sorted().toList();
    }

    private static Optional<MethodTable<?>> methods(Value receiver) {
        return switch (receiver) {
            case StringValue _ -> Optional.of(StringMethods.TABLE);
            case BytesValue _ -> Optional.of(StringViews.BYTES_METHODS);
            case ListValue _ -> Optional.of(ListMethods.TABLE);
            case DictValue _ -> Optional.of(DictMethods.TABLE);
            case SetValue _ -> Optional.of(SetMethods.TABLE);
            default -> Optional.empty();
        };
    }
}
