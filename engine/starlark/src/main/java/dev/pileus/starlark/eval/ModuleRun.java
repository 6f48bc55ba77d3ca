package dev.pileus.starlark.eval;

import dev.pileus.starlark.library.Universe;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.Bindings;
import dev.pileus.starlark.syntax.Expr;
import dev.pileus.starlark.syntax.Stmt;
import dev.pileus.starlark.value.Value;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// One execution of a program's top level, and the state that its functions share afterwards.
public final class ModuleRun {
    private final Bindings bindings;
    private final Map<String, Value> predeclared;
    private final Set<Expr.FunctionLiteral> running =
            Collections.newSetFromMap(new IdentityHashMap<>());

    private ModuleRun(Bindings bindings, Map<String, Value> predeclared) {
        this.bindings = bindings;
        this.predeclared = Map.copyOf(predeclared);
    }

    /// Runs the top-level statements, and returns the globals, frozen.
    public static Map<String, Value> execute(
            List<Stmt> program, Bindings bindings, Map<String, Value> predeclared) {
        var frame =
                new VariableFrame(
                        new ModuleRun(bindings, predeclared), null, bindings.topLevelSize());
        new StatementRunner(frame).run(program);
        var globals = new LinkedHashMap<String, Value>();
        bindings.globals()
                .forEach((name, slot) ->
                        frame.find(slot).ifPresent(value -> globals.put(name, value)));
        Value.freeze(globals.values());
        return Collections.unmodifiableMap(globals);
    }

    Bindings bindings() {
        return bindings;
    }

    /// Returns the value that the host application has predeclared for a name, or else the Starlark
    /// built-in of that name.
    Value predeclared(String name) {
        var value = predeclared.getOrDefault(name, Universe.VALUES.get(name));
        if (value == null) {
            throw StarlarkException.failure(
                    "internal error: predeclared variable " + name + " is uninitialized");
        }
        return value;
    }

    /// Runs the body of a function, and fails if that function is already running: this Starlark
    /// dialect forbids recursion.
    Value withoutRecursion(Expr.FunctionLiteral function, Supplier<Value> body) {
        if (!running.add(function)) {
            throw StarlarkException.failure("function " + function.name() + " called recursively");
        }
        try {
            return body.get();
        } finally {
            running.remove(function);
        }
    }
}
