package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.Spelling;
import dev.pileus.starlark.source.StarlarkException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Binds each name of a program to its variable, and checks the rules that the grammar cannot
/// express, such as where `break` may stand and that a global is assigned once.
public final class NameResolver {
    /// The maximum depth of an expression tree. It bounds the trees that the parser builds without
    /// recursion, such as `a + b + c + …`.
    private static final int DEEPEST_EXPRESSION = 300;

    private final Set<String> predeclared;
    private final Map<String, SourcePosition> assignedGlobals = new HashMap<>();
    private final Bindings bindings;
    private LexicalBlock block = LexicalBlock.topLevel();
    private boolean inLoop;
    private int depth;

    private NameResolver(Set<String> predeclared) {
        this.predeclared = predeclared;
        bindings = new Bindings(block);
    }

    /// Resolves a program.
    ///
    /// @param predeclared the names that it may use without declaring them
    /// @throws StarlarkException at the first broken rule
    public static Bindings resolve(List<Stmt> program, Set<String> predeclared) {
        var resolver = new NameResolver(predeclared);
        resolver.block.declareAssigned(program);
        program.forEach(resolver::statement);
        return resolver.bindings;
    }

    private void statement(Stmt statement) {
        switch (statement) {
            case Stmt.Evaluate evaluate -> expression(evaluate.expression());
            case Stmt.Assign assign -> {
                expression(assign.value());
                target(assign.target());
            }
            case Stmt.Augment augment -> augment(augment);
            case Stmt.If conditional -> {
                require(!block.isTopLevel(), statement, "if statement not within a function");
                for (var branch : conditional.branches()) {
                    expression(branch.condition());
                    branch.body().forEach(this::statement);
                }
                conditional.otherwise().forEach(this::statement);
            }
            case Stmt.For loop -> {
                require(!block.isTopLevel(), statement, "for loop not within a function");
                expression(loop.iterable());
                target(loop.target());
                body(loop.body(), true);
            }
            case Stmt.Return result -> {
                require(!block.isTopLevel(), statement, "return statement not within a function");
                optional(result.value());
            }
            case Stmt.Load load -> {
                require(block.isTopLevel(), statement, "load statement within a function");
                load.names().forEach(this::target);
            }
            case Stmt.Break _ -> require(inLoop, statement, "break not in a loop");
            case Stmt.Continue _ -> require(inLoop, statement, "continue not in a loop");
            case Stmt.Pass _ -> {}
        }
    }

    private void body(List<Stmt> statements, boolean loop) {
        boolean outer = inLoop;
        inLoop = loop;
        statements.forEach(this::statement);
        inLoop = outer;
    }

    private void augment(Stmt.Augment augment) {
        var target = augment.target();
        if (target instanceof Expr.ListLiteral || target instanceof Expr.TupleLiteral) {
            var kind = target instanceof Expr.ListLiteral ? "list" : "tuple";
            throw StarlarkException.syntax(
                    target.position(), "can't use " + kind + " expression in augmented assignment");
        }
        expression(augment.value());
        target(target);
    }

    private void target(Expr target) {
        switch (target) {
            case Expr.Identifier identifier -> {
                checkSingleAssignment(identifier);
                use(identifier);
            }
            case Expr.TupleLiteral tuple -> tuple.elements().forEach(this::target);
            case Expr.ListLiteral list -> list.elements().forEach(this::target);
            case Expr.Index _, Expr.Dot _ -> expression(target);
            default ->
                    throw StarlarkException.syntax(
                            target.position(), "can't assign to " + describe(target));
        }
    }

    private void checkSingleAssignment(Expr.Identifier name) {
        var first =
                block.isTopLevel()
                        ? assignedGlobals.putIfAbsent(name.name(), name.position())
                        : null;
        if (first != null) {
            throw StarlarkException.syntax(
                    name.position(),
                    "cannot reassign global " + name.name() + " declared at " + first);
        }
    }

    private void expression(Expr expression) {
        if (++depth > DEEPEST_EXPRESSION) {
            throw StarlarkException.syntax(expression.position(), "excessive nesting");
        }
        switch (expression) {
            case Expr.Identifier identifier -> use(identifier);
            case Expr.IntLiteral _,
                    Expr.FloatLiteral _,
                    Expr.StringLiteral _,
                    Expr.BytesLiteral _ -> {}
            case Expr.ListLiteral list -> list.elements().forEach(this::expression);
            case Expr.TupleLiteral tuple -> tuple.elements().forEach(this::expression);
            case Expr.DictLiteral dict -> dict.entries().forEach(this::entry);
            case Expr.ListComprehension list ->
                    comprehension(list.clauses(), () -> expression(list.element()));
            case Expr.DictComprehension dict ->
                    comprehension(dict.clauses(), () -> entry(dict.entry()));
            case Expr.Unary unary -> expression(unary.operand());
            case Expr.Binary binary -> {
                expression(binary.left());
                expression(binary.right());
            }
            case Expr.Conditional conditional -> {
                expression(conditional.condition());
                expression(conditional.whenTrue());
                expression(conditional.whenFalse());
            }
            case Expr.Dot dot -> expression(dot.receiver());
            case Expr.Index index -> {
                expression(index.receiver());
                expression(index.key());
            }
            case Expr.Slice slice -> {
                expression(slice.receiver());
                optional(slice.start());
                optional(slice.stop());
                optional(slice.step());
            }
            case Expr.Call call -> {
                expression(call.callee());
                SignatureRules.checkArguments(call);
                call.arguments().forEach(argument -> expression(argument.value()));
            }
            case Expr.FunctionLiteral function -> function(function);
        }
        depth--;
    }

    private void optional(@Nullable Expr expression) {
        if (expression != null) {
            expression(expression);
        }
    }

    private void entry(Expr.Entry entry) {
        expression(entry.key());
        expression(entry.value());
    }

    /// Resolves the names of a comprehension. Its first iterable is resolved in the enclosing
    /// scope, so that `[x for x in x]` is valid.
    private void comprehension(List<Expr.Clause> clauses, Runnable result) {
        var first = (Expr.ForClause) clauses.getFirst();
        expression(first.iterable());
        var outer = block;
        block = outer.comprehension();
        for (var clause : clauses) {
            if (clause instanceof Expr.ForClause loop) {
                block.declareTarget(loop.target());
            }
        }
        target(first.target());
        for (var clause : clauses.subList(1, clauses.size())) {
            switch (clause) {
                case Expr.IfClause filter -> expression(filter.condition());
                case Expr.ForClause loop -> {
                    target(loop.target());
                    expression(loop.iterable());
                }
            }
        }
        result.run();
        block = outer;
    }

    private void function(Expr.FunctionLiteral function) {
        function.parameters().forEach(parameter -> optional(parameter.defaultValue()));
        SignatureRules.checkParameters(function.parameters());
        var outer = block;
        block = outer.function();
        function.parameters().forEach(parameter -> block.declare(parameter.name()));
        block.declareAssigned(function.body());
        body(function.body(), false);
        bindings.setFrameSize(function, block.frameSize());
        block = outer;
    }

    private void use(Expr.Identifier identifier) {
        var name = identifier.name();
        var variable = block.find(name);
        if (variable.isPresent()) {
            bindings.bind(identifier, variable.get());
        } else if (!predeclared.contains(name)) {
            throw StarlarkException.syntax(
                    identifier.position(),
                    "undefined: " + name + Spelling.hint(name, block.visibleNames(), ""));
        }
    }

    private static void require(boolean holds, Stmt statement, String message) {
        if (!holds) {
            throw StarlarkException.syntax(statement.position(), message);
        }
    }

    /// Returns starlark-go's name for a kind of expression, such as `callexpr`, for error messages.
    private static String describe(Expr expression) {
        return switch (expression) {
            case Expr.Binary _ -> "binaryexpr";
            case Expr.Unary _ -> "unaryexpr";
            case Expr.Call _ -> "callexpr";
            case Expr.Slice _ -> "sliceexpr";
            case Expr.Conditional _ -> "condexpr";
            case Expr.DictLiteral _ -> "dictexpr";
            case Expr.FunctionLiteral _ -> "lambdaexpr";
            case Expr.ListComprehension _, Expr.DictComprehension _ -> "comprehension";
            default -> "literal";
        };
    }
}
