package dev.pileus.starlark.eval;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.Expr;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The variables of one Starlark function call, or of a program's top level.
final class VariableFrame {
    private final ModuleRun module;
    private final @Nullable VariableFrame enclosing;
    private final @Nullable Value[] slots;

    /// Creates a frame with `size` unassigned variable slots.
    ///
    /// @param enclosing the frame in which the called function was defined
    VariableFrame(ModuleRun module, @Nullable VariableFrame enclosing, int size) {
        RunBudget.scan(size);
        this.module = module;
        this.enclosing = enclosing;
        slots = new Value[size];
    }

    ModuleRun module() {
        return module;
    }

    /// Returns the estimated bytes that a function defined in this frame keeps alive.
    long retainedBytes() {
        return enclosing == null ? 0 : (long) slots.length * RunBudget.OBJECT;
    }

    Optional<Value> find(int slot) {
        return Optional.ofNullable(slots[slot]);
    }

    void set(int slot, Value value) {
        slots[slot] = value;
    }

    Value read(Expr.Identifier name) {
        var bound = module.bindings().variable(name);
        if (bound.isEmpty()) {
            return module.predeclared(name.name());
        }
        var variable = bound.get();
        var frame = this;
        for (int i = 0; i < variable.hops(); i++) {
            frame = Objects.requireNonNull(frame.enclosing);
        }
        return frame.find(variable.slot())
                .orElseThrow(() ->
                        StarlarkException.failure(
                                (variable.global() ? "global" : "local")
                                        + " variable "
                                        + name.name()
                                        + " referenced before assignment"));
    }

    /// Assigns a variable, which is always in this frame: a function cannot assign an outer one.
    void write(Expr.Identifier name, Value value) {
        set(module.bindings().variable(name).orElseThrow().slot(), value);
    }

    /// Returns the values of this frame and of the enclosing ones, without the globals.
    List<Value> captured() {
        var values = new ArrayList<Value>();
        for (var frame = this; frame.enclosing != null; frame = frame.enclosing) {
            for (int slot = 0; slot < frame.slots.length; slot++) {
                frame.find(slot).ifPresent(values::add);
            }
        }
        return values;
    }
}
