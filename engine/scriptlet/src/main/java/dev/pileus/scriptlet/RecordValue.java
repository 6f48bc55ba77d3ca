package dev.pileus.scriptlet;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.StructuredValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A record of the API inside a scriptlet. As in Incus, it prints like a dictionary, equals only
/// itself, and is not frozen with the globals.
final class RecordValue implements StructuredValue {
    private final String type;
    private final Set<String> names;
    private final Function<String, Value> fields;

    /// Creates a Starlark value for an API record with the given type and field names.
    ///
    /// @param fields returns a field's value by name; must return the same value on every call for
    ///   that name
    RecordValue(String type, Set<String> names, Function<String, Value> fields) {
        this.type = type;
        this.names = names;
        this.fields = fields;
    }

    @Override
    public Optional<Value> field(String name) {
        if (!names.contains(name)) {
            throw StarlarkException.failure("Invalid field \"" + name + "\"");
        }
        return Optional.of(fields.apply(name));
    }

    /// Returns the field names, each in quotes, which is how `dir` lists them in Incus.
    @Override
    public List<String> fieldNames() {
        return names.stream().map(name -> '"' + name + '"').toList();
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public int hash() {
        throw StarlarkException.failure("Unhashable type " + type);
    }

    @Override
    public void print(ValuePrinter out) {
        out.append("{");
        var separator = "";
        for (var name : names) {
            out.append(separator + '"' + name + "\": ").repr(fields.apply(name));
            separator = ", ";
        }
        out.append("}");
    }
}
