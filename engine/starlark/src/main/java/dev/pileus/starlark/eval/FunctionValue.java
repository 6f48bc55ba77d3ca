package dev.pileus.starlark.eval;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.syntax.Expr;
import dev.pileus.starlark.value.CallArguments;
import dev.pileus.starlark.value.CallableValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A function that a program defines with `def` or `lambda`.
public final class FunctionValue implements CallableValue {
    private final Expr.FunctionLiteral definition;
    private final Map<String, Value> defaults;
    private final VariableFrame enclosing;

    FunctionValue(
            Expr.FunctionLiteral definition, Map<String, Value> defaults, VariableFrame enclosing) {
        RunBudget.allocate(
                (4L + 2L * defaults.size()) * RunBudget.OBJECT + enclosing.retainedBytes());
        this.definition = definition;
        this.defaults = defaults;
        this.enclosing = enclosing;
    }

    @Override
    public String name() {
        return definition.name();
    }

    /// Returns the source position of the function's `def` or `lambda` keyword.
    public SourcePosition position() {
        return definition.position();
    }

    /// Returns the names of the parameters, without the `*` or `**` of variadic ones.
    public List<String> parameterNames() {
        return definition.parameters().stream()
                .map(Expr.Parameter::name)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    @Override
    public Value call(CallArguments arguments) {
        var module = enclosing.module();
        RunBudget.enter();
        try {
            var frame =
                    new VariableFrame(module, enclosing, module.bindings().frameSize(definition));
            new ParameterBinder(definition, defaults, frame).bind(arguments);
            return module.withoutRecursion(
                    definition, () -> new StatementRunner(frame).run(definition.body()));
        } finally {
            RunBudget.leave();
        }
    }

    @Override
    public String type() {
        return "function";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append("<function " + Utf8.encode(name()) + ">");
    }

    @Override
    public List<Value> freezeShallow() {
        return Stream.concat(defaults.values().stream(), enclosing.captured().stream()).toList();
    }
}
