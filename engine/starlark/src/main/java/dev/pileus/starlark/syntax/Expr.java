package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An expression of the syntax tree.
public sealed interface Expr {
    /// Returns the source position that errors report for this expression: that of its operator, or
    /// else of its first token.
    SourcePosition position();

    record Identifier(SourcePosition position, String name) implements Expr {}

    record IntLiteral(SourcePosition position, BigInteger value) implements Expr {}

    record FloatLiteral(SourcePosition position, double value) implements Expr {}

    record StringLiteral(SourcePosition position, String octets) implements Expr {}

    record BytesLiteral(SourcePosition position, String octets) implements Expr {}

    record ListLiteral(SourcePosition position, List<Expr> elements) implements Expr {}

    record TupleLiteral(SourcePosition position, List<Expr> elements) implements Expr {}

    record DictLiteral(SourcePosition position, List<Entry> entries) implements Expr {}

    record ListComprehension(SourcePosition position, Expr element, List<Clause> clauses)
            implements Expr {}

    record DictComprehension(SourcePosition position, Entry entry, List<Clause> clauses)
            implements Expr {}

    record Unary(SourcePosition position, TokenKind operator, Expr operand) implements Expr {}

    record Binary(SourcePosition position, TokenKind operator, Expr left, Expr right)
            implements Expr {}

    record Conditional(SourcePosition position, Expr condition, Expr whenTrue, Expr whenFalse)
            implements Expr {}

    record Dot(SourcePosition position, Expr receiver, String name) implements Expr {}

    record Index(SourcePosition position, Expr receiver, Expr key) implements Expr {}

    record Slice(
            SourcePosition position,
            Expr receiver,
            @Nullable Expr start,
            @Nullable Expr stop,
            @Nullable Expr step)
            implements Expr {}

    record Call(SourcePosition position, Expr callee, List<Argument> arguments) implements Expr {}

    /// A `lambda`, or the function of a `def` statement.
    record FunctionLiteral(
            SourcePosition position, String name, List<Parameter> parameters, List<Stmt> body)
            implements Expr {}

    /// A `key: value` pair.
    record Entry(Expr key, Expr value) {}

    /// A clause of a comprehension.
    sealed interface Clause {}

    record ForClause(Expr target, Expr iterable) implements Clause {}

    record IfClause(Expr condition) implements Clause {}

    /// The form of an argument or parameter.
    enum Form {
        /// A positional argument or a required parameter: `x`.
        PLAIN,
        /// A keyword argument or a parameter with a default: `x=1`.
        NAMED,
        /// A variadic argument or parameter `*x`, or a bare `*` among parameters.
        STAR,
        /// A variadic keyword argument or parameter: `**x`.
        STAR_STAR
    }

    /// An argument of a call. The name is empty unless the form is `NAMED`.
    record Argument(SourcePosition position, Form form, String name, Expr value) {}

    /// A parameter of a function. The name of a bare `*` is empty.
    record Parameter(
            SourcePosition position, Form form, String name, @Nullable Expr defaultValue) {}
}
