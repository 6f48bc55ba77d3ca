package dev.pileus.starlark.syntax;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kinds of tokens. Those of operators also identify the operation in the syntax tree.
public enum TokenKind {
    END("end of file"),
    NEWLINE("newline"),
    INDENT("indent"),
    OUTDENT("outdent"),
    IDENTIFIER("identifier"),
    INT("int literal"),
    FLOAT("float literal"),
    STRING("string literal"),
    BYTES("bytes literal"),
    /// A keyword of Python that Starlark reserves without using it.
    RESERVED("reserved word"),

    AND("and"),
    BREAK("break"),
    CONTINUE("continue"),
    DEF("def"),
    ELIF("elif"),
    ELSE("else"),
    FOR("for"),
    IF("if"),
    IN("in"),
    LAMBDA("lambda"),
    LOAD("load"),
    NOT("not"),
    NOT_IN("not in"),
    OR("or"),
    PASS("pass"),
    RETURN("return"),
    WHILE("while"),

    PLUS("+"),
    MINUS("-"),
    STAR("*"),
    SLASH("/"),
    SLASH_SLASH("//"),
    PERCENT("%"),
    AMPERSAND("&"),
    PIPE("|"),
    CARET("^"),
    SHIFT_LEFT("<<"),
    SHIFT_RIGHT(">>"),
    TILDE("~"),
    STAR_STAR("**"),
    LESS("<"),
    GREATER(">"),
    LESS_EQUAL("<="),
    GREATER_EQUAL(">="),
    EQUAL("=="),
    NOT_EQUAL("!="),
    ASSIGN("="),
    PLUS_ASSIGN("+="),
    MINUS_ASSIGN("-="),
    STAR_ASSIGN("*="),
    SLASH_ASSIGN("/="),
    SLASH_SLASH_ASSIGN("//="),
    PERCENT_ASSIGN("%="),
    AMPERSAND_ASSIGN("&="),
    PIPE_ASSIGN("|="),
    CARET_ASSIGN("^="),
    SHIFT_LEFT_ASSIGN("<<="),
    SHIFT_RIGHT_ASSIGN(">>="),
    DOT("."),
    COMMA(","),
    SEMICOLON(";"),
    COLON(":"),
    LEFT_PAREN("("),
    RIGHT_PAREN(")"),
    LEFT_BRACKET("["),
    RIGHT_BRACKET("]"),
    LEFT_BRACE("{"),
    RIGHT_BRACE("}");

    private static final Set<String> RESERVED_WORDS =
            Set.of(
                    "as",
                    "async",
                    "await",
                    "class",
                    "del",
                    "except",
                    "finally",
                    "from",
                    "global",
                    "import",
                    "is",
                    "nonlocal",
                    "raise",
                    "try",
                    "with",
                    "yield");

    private static final Map<String, TokenKind> BY_SPELLING =
            Stream.of(values())
                    .filter(kind -> kind.compareTo(AND) >= 0)
                    .collect(Collectors.toUnmodifiableMap(TokenKind::text, kind -> kind));

    private final String text;

    TokenKind(String text) {
        this.text = text;
    }

    /// Returns the spelling of a keyword or punctuation, and a description of any other kind.
    public String text() {
        return text;
    }

    /// Returns the keyword or punctuation with the given spelling.
    static Optional<TokenKind> spelled(String text) {
        return RESERVED_WORDS.contains(text)
                ? Optional.of(RESERVED)
                : Optional.ofNullable(BY_SPELLING.get(text));
    }

    /// Returns the operator of an augmented assignment: `+` for `+=`.
    Optional<TokenKind> augmentedOperator() {
        return compareTo(PLUS_ASSIGN) >= 0 && compareTo(SHIFT_RIGHT_ASSIGN) <= 0
                ? spelled(text.substring(0, text.length() - 1))
                : Optional.empty();
    }

    /// Returns how error messages name this kind of token, with punctuation in quotes.
    String quoted() {
        return Character.isLetter(text.charAt(0)) ? text : "'" + text + "'";
    }
}
