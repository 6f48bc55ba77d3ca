package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Splits a program into tokens, and turns indentation into `INDENT` and `OUTDENT` tokens.
final class Lexer {
    private static final int TAB_WIDTH = 8;
    private static final int LONGEST_PUNCTUATION = 3;

    private final SourceCursor in;
    private final Deque<Integer> indents = new ArrayDeque<>(List.of(0));
    private final Deque<Lexeme> pending = new ArrayDeque<>();
    private int openBrackets;
    private boolean atLineStart = true;

    Lexer(String source) {
        in = new SourceCursor(source);
    }

    /// Returns the position after the last token.
    SourcePosition position() {
        return in.position();
    }

    /// Returns the next token. At the end of the source, every further call returns `END`.
    Lexeme next() {
        if (atLineStart && pending.isEmpty()) {
            startLine();
        }
        if (!pending.isEmpty()) {
            return pending.remove();
        }
        skipSpace();
        var start = in.position();
        int first = in.peek();
        if (first == SourceCursor.END) {
            return endOfText();
        }
        if (in.accept("\n")) {
            atLineStart = true;
            return new Lexeme(TokenKind.NEWLINE, "", start);
        }
        if (StringLiterals.startsAt(in)) {
            return StringLiterals.scan(in);
        }
        if (NumberLiterals.startsAt(in)) {
            return NumberLiterals.scan(in);
        }
        if (isLetter(first)) {
            var word = in.takeWhile(c -> isLetter(c) || NumberLiterals.isDigit(c));
            return new Lexeme(TokenKind.spelled(word).orElse(TokenKind.IDENTIFIER), word, start);
        }
        return punctuation();
    }

    /// Skips blank lines, and queues the tokens for the next line's change of indentation.
    private void startLine() {
        int width;
        do {
            width = 0;
            while (in.peek() == ' ' || in.peek() == '\t') {
                width += in.next() == ' ' ? 1 : TAB_WIDTH - width % TAB_WIDTH;
            }
            skipComment();
        } while (in.accept("\n"));
        atLineStart = false;
        indentTo(in.peek() == SourceCursor.END ? 0 : width);
    }

    private void indentTo(int width) {
        if (width > indents.element()) {
            indents.push(width);
            pending.add(new Lexeme(TokenKind.INDENT, "", in.position()));
        }
        while (width < indents.element()) {
            indents.pop();
            pending.add(new Lexeme(TokenKind.OUTDENT, "", in.position()));
        }
        if (width != indents.element()) {
            throw error("unindent does not match any outer indentation level");
        }
    }

    /// Returns the token at the end of the source: `END`, or first a `NEWLINE` if the last line is
    /// in an indented block and has no line break.
    private Lexeme endOfText() {
        atLineStart = indents.size() > 1;
        return new Lexeme(atLineStart ? TokenKind.NEWLINE : TokenKind.END, "", in.position());
    }

    private void skipSpace() {
        do {
            in.takeWhile(c -> c == ' ' || c == '\t');
            skipComment();
        } while (in.accept("\\\n") || (openBrackets > 0 && in.accept("\n")));
    }

    private void skipComment() {
        if (in.peek() == '#') {
            in.takeWhile(c -> c != '\n');
        }
    }

    private Lexeme punctuation() {
        var start = in.position();
        for (int length = LONGEST_PUNCTUATION; length > 0; length--) {
            var text = in.preview(length);
            var kind = TokenKind.spelled(text);
            if (kind.isPresent()) {
                countBracket(kind.get());
                in.accept(text);
                return new Lexeme(kind.get(), text, start);
            }
        }
        throw error(
                in.peek() == '\\'
                        ? "stray backslash in program"
                        : "unexpected input character '" + in.preview(1) + "'");
    }

    private void countBracket(TokenKind kind) {
        openBrackets +=
                switch (kind) {
                    case LEFT_PAREN, LEFT_BRACKET, LEFT_BRACE -> 1;
                    case RIGHT_PAREN, RIGHT_BRACKET, RIGHT_BRACE -> -1;
                    default -> 0;
                };
        if (openBrackets < 0) {
            throw error("unexpected " + kind.quoted());
        }
    }

    private static boolean isLetter(int codePoint) {
        return codePoint == '_' || Character.isLetter(codePoint);
    }

    private StarlarkException error(String message) {
        return StarlarkException.syntax(in.position(), message);
    }
}
