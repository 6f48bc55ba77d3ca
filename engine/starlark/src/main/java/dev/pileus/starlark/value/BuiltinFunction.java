package dev.pileus.starlark.value;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A function or a bound method that is written in Java.
public final class BuiltinFunction implements CallableValue {
    private final String name;
    private final @Nullable Value receiver;
    private final Function<BuiltinCall, Value> body;

    public BuiltinFunction(String name, Function<BuiltinCall, Value> body) {
        this(name, null, body);
    }

    /// Creates a built-in function, or a method bound to a receiver.
    ///
    /// @param receiver the value that the method is called on; null for a plain function
    public BuiltinFunction(
            String name, @Nullable Value receiver, Function<BuiltinCall, Value> body) {
        this.name = name;
        this.receiver = receiver;
        this.body = body;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Value call(CallArguments arguments) {
        RunBudget.enter();
        try {
            return body.apply(new BuiltinCall(name, arguments));
        } finally {
            RunBudget.leave();
        }
    }

    @Override
    public String type() {
        return "builtin_function_or_method";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append(
                receiver == null
                        ? "<built-in function " + name + ">"
                        : "<built-in method " + name + " of " + receiver.type() + " value>");
    }

    @Override
    public List<Value> freezeShallow() {
        return receiver == null ? List.of() : List.of(receiver);
    }
}
