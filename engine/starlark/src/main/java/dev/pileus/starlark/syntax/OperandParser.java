package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Parses operands: names, literals and comprehensions, with their signs, calls and subscripts.
final class OperandParser {
    private final TokenStream in;
    private final ExpressionParser expressions;

    OperandParser(TokenStream in, ExpressionParser expressions) {
        this.in = in;
        this.expressions = expressions;
    }

    Expr operand() {
        var operand = primary();
        while (true) {
            var position = in.position();
            if (in.accept(TokenKind.DOT)) {
                operand = new Expr.Dot(position, operand, in.identifier().name());
            } else if (in.accept(TokenKind.LEFT_BRACKET)) {
                operand = subscript(position, operand);
            } else if (in.accept(TokenKind.LEFT_PAREN)) {
                var arguments = in.separated(TokenKind.RIGHT_PAREN, this::argument);
                in.expect(TokenKind.RIGHT_PAREN);
                operand = new Expr.Call(position, operand, arguments);
            } else {
                return operand;
            }
        }
    }

    private Expr primary() {
        var start = in.position();
        return switch (in.kind()) {
            case IDENTIFIER -> in.identifier();
            case INT -> new Expr.IntLiteral(start, NumberLiterals.valueOf(in.next().text()));
            case FLOAT -> new Expr.FloatLiteral(start, Double.parseDouble(in.next().text()));
            case STRING -> new Expr.StringLiteral(start, in.next().text());
            case BYTES -> new Expr.BytesLiteral(start, in.next().text());
            case PLUS, MINUS, TILDE ->
                    new Expr.Unary(start, in.next().kind(), in.nested(this::operand));
            case LEFT_PAREN -> parenthesized();
            case LEFT_BRACKET -> in.nested(this::list);
            case LEFT_BRACE -> in.nested(this::dict);
            default ->
                    throw StarlarkException.syntax(
                            start, "got " + in.describe() + ", want primary expression");
        };
    }

    private Expr parenthesized() {
        var start = in.next().position();
        var content =
                in.at(TokenKind.RIGHT_PAREN)
                        ? new Expr.TupleLiteral(start, List.of())
                        : expressions.tuple(true);
        in.expect(TokenKind.RIGHT_PAREN);
        return content;
    }

    private Expr list() {
        var start = in.next().position();
        if (in.accept(TokenKind.RIGHT_BRACKET)) {
            return new Expr.ListLiteral(start, List.of());
        }
        var first = expressions.single();
        return in.at(TokenKind.FOR)
                ? new Expr.ListComprehension(start, first, clauses(TokenKind.RIGHT_BRACKET))
                : new Expr.ListLiteral(
                        start, rest(first, expressions::single, TokenKind.RIGHT_BRACKET));
    }

    private Expr dict() {
        var start = in.next().position();
        if (in.accept(TokenKind.RIGHT_BRACE)) {
            return new Expr.DictLiteral(start, List.of());
        }
        var first = entry();
        return in.at(TokenKind.FOR)
                ? new Expr.DictComprehension(start, first, clauses(TokenKind.RIGHT_BRACE))
                : new Expr.DictLiteral(start, rest(first, this::entry, TokenKind.RIGHT_BRACE));
    }

    private Expr.Entry entry() {
        var key = expressions.single();
        in.expect(TokenKind.COLON);
        return new Expr.Entry(key, expressions.single());
    }

    /// Parses the rest of a list or dictionary literal after its first item, including the closing
    /// bracket.
    private <T> List<T> rest(T first, Supplier<T> item, TokenKind closing) {
        var items = new ArrayList<>(List.of(first));
        while (in.accept(TokenKind.COMMA) && !in.at(closing)) {
            items.add(item.get());
        }
        in.expect(closing);
        return List.copyOf(items);
    }

    private List<Expr.Clause> clauses(TokenKind closing) {
        var clauses = new ArrayList<Expr.Clause>();
        while (!in.accept(closing)) {
            if (in.accept(TokenKind.FOR)) {
                var target = expressions.loopVariables();
                in.expect(TokenKind.IN);
                clauses.add(new Expr.ForClause(target, expressions.operators()));
            } else if (in.accept(TokenKind.IF)) {
                clauses.add(new Expr.IfClause(expressions.unconditional()));
            } else {
                throw in.unexpected(closing.quoted() + ", for, or if");
            }
        }
        return List.copyOf(clauses);
    }

    private Expr subscript(SourcePosition position, Expr receiver) {
        var start = in.at(TokenKind.COLON) ? null : expressions.tuple(false);
        if (start != null && in.accept(TokenKind.RIGHT_BRACKET)) {
            return new Expr.Index(position, receiver, start);
        }
        var stop = sliceBound();
        var step = sliceBound();
        in.expect(TokenKind.RIGHT_BRACKET);
        return new Expr.Slice(position, receiver, start, stop, step);
    }

    private @Nullable Expr sliceBound() {
        boolean present =
                in.accept(TokenKind.COLON)
                        && !in.at(TokenKind.COLON)
                        && !in.at(TokenKind.RIGHT_BRACKET);
        return present ? expressions.single() : null;
    }

    private Expr.Argument argument() {
        var start = in.position();
        if (in.accept(TokenKind.STAR)) {
            return new Expr.Argument(start, Expr.Form.STAR, "", expressions.single());
        }
        if (in.accept(TokenKind.STAR_STAR)) {
            return new Expr.Argument(start, Expr.Form.STAR_STAR, "", expressions.single());
        }
        var value = expressions.single();
        if (!in.at(TokenKind.ASSIGN)) {
            return new Expr.Argument(start, Expr.Form.PLAIN, "", value);
        }
        if (!(value instanceof Expr.Identifier keyword)) {
            throw in.error("keyword argument must have form name=expr");
        }
        in.next();
        return new Expr.Argument(start, Expr.Form.NAMED, keyword.name(), expressions.single());
    }
}
