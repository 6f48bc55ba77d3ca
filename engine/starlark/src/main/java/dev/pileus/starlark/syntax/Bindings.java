package dev.pileus.starlark.syntax;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The variables of a program: where each name is stored, and how many slots each frame has.
///
/// Each call of a function has a frame, and so has the top level. A frame refers to the one in
/// which its function was defined. The variables of a comprehension have slots of their own in the
/// surrounding frame.
public final class Bindings {
    private final IdentityHashMap<Expr.Identifier, Variable> variables = new IdentityHashMap<>();
    private final IdentityHashMap<Expr.FunctionLiteral, Integer> frameSizes =
            new IdentityHashMap<>();
    private final LexicalBlock topLevel;

    /// The location of a variable: its call frame and its slot in that frame.
    ///
    /// @param hops the number of frames between its use and its declaration
    public record Variable(int hops, int slot, boolean global) {}

    Bindings(LexicalBlock topLevel) {
        this.topLevel = topLevel;
    }

    /// Returns the variable that a name refers to; empty for a predeclared name.
    public Optional<Variable> variable(Expr.Identifier name) {
        return Optional.ofNullable(variables.get(name));
    }

    /// Returns the number of variable slots in a function's frame. Its parameters take the first
    /// slots, in their order.
    public int frameSize(Expr.FunctionLiteral function) {
        return Objects.requireNonNull(frameSizes.get(function));
    }

    public int topLevelSize() {
        return topLevel.frameSize();
    }

    /// Returns the slots of the global variables by name.
    public Map<String, Integer> globals() {
        return topLevel.slots();
    }

    void bind(Expr.Identifier name, Variable variable) {
        variables.put(name, variable);
    }

    void setFrameSize(Expr.FunctionLiteral function, int size) {
        frameSizes.put(function, size);
    }
}
