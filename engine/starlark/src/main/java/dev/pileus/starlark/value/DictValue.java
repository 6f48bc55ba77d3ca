package dev.pileus.starlark.value;

import java.util.Optional;

/// A Starlark dictionary.
public final class DictValue extends HashedValue {
    public Optional<Value> get(Value key) {
        return lookUp(key);
    }

    public void put(Value key, Value value) {
        store(key, value);
    }

    /// Copies the entries of a dictionary, which may be this one.
    public void putAll(DictValue other) {
        for (var key : other.toList()) {
            put(key, other.get(key).orElseThrow());
        }
    }

    @Override
    public String type() {
        return "dict";
    }

    @Override
    public void print(ValuePrinter out) {
        out.container(
                this,
                "{",
                "}",
                () -> {
                    var separator = "";
                    for (var key : toList()) {
                        out.append(separator).repr(key).append(": ").repr(get(key).orElseThrow());
                        separator = ", ";
                    }
                });
    }
}
