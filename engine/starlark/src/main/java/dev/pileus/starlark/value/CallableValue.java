package dev.pileus.starlark.value;

/// A Starlark value that can be called: a built-in function or one that the program defines.
public interface CallableValue extends Value {
    String name();

    Value call(CallArguments arguments);

    @Override
    default int hash() {
        return name().hashCode();
    }
}
