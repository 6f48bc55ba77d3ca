package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Gives the parsers one token of lookahead, and bounds their recursion.
final class TokenStream {
    private static final int DEEPEST_NESTING = 100;

    private final Lexer lexer;
    private Lexeme current;
    private int depth;

    TokenStream(String source) {
        lexer = new Lexer(source);
        current = lexer.next();
    }

    TokenKind kind() {
        return current.kind();
    }

    SourcePosition position() {
        return current.position();
    }

    boolean at(TokenKind kind) {
        return current.kind() == kind;
    }

    Lexeme next() {
        var consumed = current;
        current = lexer.next();
        return consumed;
    }

    /// Consumes the current token if it is of the given kind.
    boolean accept(TokenKind kind) {
        if (!at(kind)) {
            return false;
        }
        next();
        return true;
    }

    Lexeme expect(TokenKind kind) {
        if (!at(kind)) {
            throw unexpected(kind.quoted());
        }
        return next();
    }

    Expr.Identifier identifier() {
        if (!at(TokenKind.IDENTIFIER)) {
            throw error("not an identifier");
        }
        return new Expr.Identifier(position(), next().text());
    }

    /// Parses items up to a closing token, which stays unconsumed. Allows a trailing comma.
    <T> List<T> separated(TokenKind closing, Supplier<T> item) {
        var items = new ArrayList<T>();
        while (!at(closing) && !at(TokenKind.END)) {
            if (!items.isEmpty()) {
                expect(TokenKind.COMMA);
            }
            if (!at(closing)) {
                items.add(item.get());
            }
        }
        return List.copyOf(items);
    }

    /// Runs a recursive grammar rule, and fails with a syntax error beyond 100 levels of nesting.
    <T> T nested(Supplier<T> rule) {
        if (++depth > DEEPEST_NESTING) {
            throw error("excessive nesting");
        }
        var result = rule.get();
        depth--;
        return result;
    }

    StarlarkException unexpected(String wanted) {
        return error("got " + describe() + ", want " + wanted);
    }

    /// Names the current token in an error message.
    String describe() {
        return at(TokenKind.RESERVED) ? current.text() : kind().quoted();
    }

    /// Returns a syntax error positioned just after the current token, as starlark-go positions its
    /// errors.
    StarlarkException error(String message) {
        return StarlarkException.syntax(lexer.position(), message);
    }
}
