package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.source.Utf8;
import java.util.ArrayList;
import java.util.List;

/// Parses the statements of a program by recursive descent.
public final class StatementParser {
    private final TokenStream in;
    private final ExpressionParser expressions;

    private StatementParser(String source) {
        in = new TokenStream(source);
        expressions = new ExpressionParser(in);
    }

    /// Returns the top-level statements of a program.
    ///
    /// @throws StarlarkException at the first syntax error
    public static List<Stmt> parse(String source) {
        return new StatementParser(source).statementsUntil(TokenKind.END);
    }

    private List<Stmt> statementsUntil(TokenKind closing) {
        var statements = new ArrayList<Stmt>();
        while (!in.accept(closing)) {
            switch (in.kind()) {
                case DEF -> statements.add(definition());
                case IF -> statements.add(conditional());
                case FOR -> statements.add(loop());
                case WHILE ->
                        throw StarlarkException.syntax(
                                in.position(),
                                "this Starlark dialect does not support while loops");
                default -> statements.addAll(line());
            }
        }
        return List.copyOf(statements);
    }

    private Stmt definition() {
        var start = in.next().position();
        var name = in.identifier();
        in.expect(TokenKind.LEFT_PAREN);
        var parameters = expressions.parameters(TokenKind.RIGHT_PAREN);
        return new Stmt.Assign(
                start, name, new Expr.FunctionLiteral(start, name.name(), parameters, block()));
    }

    private Stmt conditional() {
        var start = in.next().position();
        var branches = new ArrayList<Stmt.Branch>();
        do {
            branches.add(new Stmt.Branch(expressions.single(), block()));
        } while (in.accept(TokenKind.ELIF));
        return new Stmt.If(
                start, List.copyOf(branches), in.accept(TokenKind.ELSE) ? block() : List.of());
    }

    private Stmt loop() {
        var start = in.next().position();
        var target = expressions.loopVariables();
        in.expect(TokenKind.IN);
        return new Stmt.For(start, target, expressions.tuple(false), block());
    }

    /// Parses the body of a `def`, `if` or `for`: a colon, then the rest of the line or the
    /// indented lines below.
    private List<Stmt> block() {
        in.expect(TokenKind.COLON);
        if (!in.accept(TokenKind.NEWLINE)) {
            return line();
        }
        in.expect(TokenKind.INDENT);
        return in.nested(() -> statementsUntil(TokenKind.OUTDENT));
    }

    /// Parses simple statements that are separated by semicolons.
    private List<Stmt> line() {
        var statements = new ArrayList<Stmt>();
        do {
            statements.add(simple());
        } while (in.accept(TokenKind.SEMICOLON) && !atLineEnd());
        if (!in.at(TokenKind.END)) {
            in.expect(TokenKind.NEWLINE);
        }
        return List.copyOf(statements);
    }

    private Stmt simple() {
        return switch (in.kind()) {
            case BREAK -> new Stmt.Break(in.next().position());
            case CONTINUE -> new Stmt.Continue(in.next().position());
            case PASS -> new Stmt.Pass(in.next().position());
            case RETURN -> {
                var start = in.next().position();
                boolean bare = atLineEnd() || in.at(TokenKind.SEMICOLON);
                yield new Stmt.Return(start, bare ? null : expressions.tuple(false));
            }
            case LOAD -> load();
            default -> assignmentOrExpression();
        };
    }

    private Stmt assignmentOrExpression() {
        var left = expressions.tuple(false);
        if (in.at(TokenKind.ASSIGN)) {
            return new Stmt.Assign(in.next().position(), left, expressions.tuple(false));
        }
        var operator = in.kind().augmentedOperator();
        return operator.isPresent()
                ? new Stmt.Augment(
                        in.next().position(), operator.get(), left, expressions.tuple(false))
                : new Stmt.Evaluate(left.position(), left);
    }

    private Stmt load() {
        var start = in.next().position();
        in.expect(TokenKind.LEFT_PAREN);
        if (!in.accept(TokenKind.STRING)) {
            throw in.error("first operand of load statement must be a string literal");
        }
        var names = new ArrayList<Expr.Identifier>();
        while (in.accept(TokenKind.COMMA) && !in.at(TokenKind.RIGHT_PAREN)) {
            names.add(loadedName());
        }
        in.expect(TokenKind.RIGHT_PAREN);
        if (names.isEmpty()) {
            throw StarlarkException.syntax(start, "load statement must import at least 1 symbol");
        }
        return new Stmt.Load(start, List.copyOf(names));
    }

    private Expr.Identifier loadedName() {
        if (in.at(TokenKind.STRING)) {
            return new Expr.Identifier(in.position(), Utf8.decode(in.next().text()));
        }
        if (!in.at(TokenKind.IDENTIFIER)) {
            throw in.error(
                    "load operand must be \"name\" or localname=\"name\" (got "
                            + in.describe()
                            + ")");
        }
        var local = in.identifier();
        var renaming = local.name() + "=\"originalname\"";
        if (!in.accept(TokenKind.ASSIGN)) {
            throw in.error("load operand must be \"" + local.name() + "\" or " + renaming);
        }
        if (!in.accept(TokenKind.STRING)) {
            throw in.error("original name of loaded symbol must be quoted: " + renaming);
        }
        return local;
    }

    private boolean atLineEnd() {
        return in.at(TokenKind.NEWLINE) || in.at(TokenKind.END);
    }
}
