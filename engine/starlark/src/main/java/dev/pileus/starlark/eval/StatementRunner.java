package dev.pileus.starlark.eval;

import dev.pileus.starlark.library.Operators;
import dev.pileus.starlark.library.Subscripts;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.Expr;
import dev.pileus.starlark.syntax.Stmt;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import java.util.List;
import java.util.function.UnaryOperator;

/// Executes the statements of one call, or of the top level.
final class StatementRunner {
    private final ExpressionEvaluator evaluator;
    private Value result = NoneValue.NONE;

    /// Where execution goes on after a statement.
    private enum Flow {
        NEXT,
        BREAK,
        CONTINUE,
        RETURN
    }

    StatementRunner(VariableFrame frame) {
        evaluator = new ExpressionEvaluator(frame);
    }

    /// Runs the statements of a function body or of the top level, and returns the value of its
    /// `return`, or `None`.
    Value run(List<Stmt> body) {
        block(body);
        return result;
    }

    private Flow block(List<Stmt> statements) {
        for (var statement : statements) {
            var flow = charged(statement);
            if (flow != Flow.NEXT) {
                return flow;
            }
        }
        return Flow.NEXT;
    }

    private Flow charged(Stmt statement) {
        try {
            RunBudget.enter();
            try {
                return execute(statement);
            } finally {
                RunBudget.leave();
            }
        } catch (StarlarkException e) {
            throw e.at(statement.position());
        }
    }

    private Flow execute(Stmt statement) {
        return switch (statement) {
            case Stmt.Evaluate evaluate -> {
                evaluator.evaluate(evaluate.expression());
                yield Flow.NEXT;
            }
            case Stmt.Assign assign -> {
                evaluator.assign(assign.target(), evaluator.evaluate(assign.value()));
                yield Flow.NEXT;
            }
            case Stmt.Augment augment -> {
                augment(augment);
                yield Flow.NEXT;
            }
            case Stmt.If conditional -> block(chosenBranch(conditional));
            case Stmt.For loop -> loop(loop);
            case Stmt.Return exit -> {
                result = evaluator.evaluateOrNone(exit.value());
                yield Flow.RETURN;
            }
            case Stmt.Break _ -> Flow.BREAK;
            case Stmt.Continue _ -> Flow.CONTINUE;
            case Stmt.Pass _ -> Flow.NEXT;
            case Stmt.Load _ ->
                    throw StarlarkException.failure("load not implemented by this application");
        };
    }

    private List<Stmt> chosenBranch(Stmt.If conditional) {
        for (var branch : conditional.branches()) {
            if (evaluator.evaluate(branch.condition()).truth()) {
                return branch.body();
            }
        }
        return conditional.otherwise();
    }

    private Flow loop(Stmt.For loop) {
        var last = new Flow[] {Flow.NEXT};
        IterableValue.of(evaluator.evaluate(loop.iterable()))
                .visit(element -> {
                    evaluator.assign(loop.target(), element);
                    last[0] = block(loop.body());
                    return last[0] == Flow.NEXT || last[0] == Flow.CONTINUE;
                });
        return last[0] == Flow.RETURN ? Flow.RETURN : Flow.NEXT;
    }

    /// Executes an augmented assignment such as `a[i] += x`. Evaluates `a` and `i` only once, and
    /// before the right side.
    private void augment(Stmt.Augment statement) {
        UnaryOperator<Value> update =
                old ->
                        Operators.augmented(
                                statement.operator(), old, evaluator.evaluate(statement.value()));
        if (statement.target() instanceof Expr.Index index) {
            var receiver = evaluator.evaluate(index.receiver());
            var key = evaluator.evaluate(index.key());
            Subscripts.set(receiver, key, update.apply(Subscripts.get(receiver, key)));
        } else {
            evaluator.assign(
                    statement.target(), update.apply(evaluator.evaluate(statement.target())));
        }
    }
}
