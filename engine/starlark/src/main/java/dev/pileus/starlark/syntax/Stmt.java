package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement of the syntax tree.
public sealed interface Stmt {
    /// Returns the source position that errors report for this statement: that of its operator, or
    /// else of its first token.
    SourcePosition position();

    record Evaluate(SourcePosition position, Expr expression) implements Stmt {}

    /// An assignment, or a `def`, which assigns a function to its name.
    record Assign(SourcePosition position, Expr target, Expr value) implements Stmt {}

    /// An augmented assignment such as `x += 1`. `operator` is the binary operator, `PLUS` in that
    /// example.
    record Augment(SourcePosition position, TokenKind operator, Expr target, Expr value)
            implements Stmt {}

    /// An `if` with one more branch for each `elif`.
    record If(SourcePosition position, List<Branch> branches, List<Stmt> otherwise)
            implements Stmt {}

    record For(SourcePosition position, Expr target, Expr iterable, List<Stmt> body)
            implements Stmt {}

    record Return(SourcePosition position, @Nullable Expr value) implements Stmt {}

    record Break(SourcePosition position) implements Stmt {}

    record Continue(SourcePosition position) implements Stmt {}

    record Pass(SourcePosition position) implements Stmt {}

    /// A `load`, which binds names but fails when it runs, since there are no other modules.
    record Load(SourcePosition position, List<Expr.Identifier> names) implements Stmt {}

    record Branch(Expr condition, List<Stmt> body) {}
}
