package dev.pileus.starlark.eval;

import dev.pileus.starlark.library.Operators;
import dev.pileus.starlark.library.Subscripts;
import dev.pileus.starlark.library.ValueAttributes;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.Expr;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.CallArguments;
import dev.pileus.starlark.value.CallableValue;
import dev.pileus.starlark.value.DictValue;
import dev.pileus.starlark.value.FloatValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.SizedValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.TupleValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates Starlark expressions, and assigns to assignment targets, with the variables of one
/// call frame.
final class ExpressionEvaluator {
    private final VariableFrame frame;

    ExpressionEvaluator(VariableFrame frame) {
        this.frame = frame;
    }

    /// Returns the value of an expression. An error gets the source position of the innermost
    /// expression that failed.
    Value evaluate(Expr expression) {
        try {
            RunBudget.enter();
            try {
                return compute(expression);
            } finally {
                RunBudget.leave();
            }
        } catch (StarlarkException e) {
            throw e.at(expression.position());
        }
    }

    Value evaluateOrNone(@Nullable Expr expression) {
        return expression == null ? NoneValue.NONE : evaluate(expression);
    }

    void assign(Expr target, Value value) {
        RunBudget.enter();
        try {
            switch (target) {
                case Expr.Identifier name -> frame.write(name, value);
                case Expr.Index index ->
                        Subscripts.set(evaluate(index.receiver()), evaluate(index.key()), value);
                case Expr.TupleLiteral tuple -> unpack(tuple.elements(), value);
                case Expr.ListLiteral list -> unpack(list.elements(), value);
                case Expr.Dot dot ->
                        throw StarlarkException.failure(
                                "can't assign to ."
                                        + dot.name()
                                        + " field of "
                                        + evaluate(dot.receiver()).type());
                default -> throw new IllegalArgumentException("Not a target: " + target.position());
            }
        } finally {
            RunBudget.leave();
        }
    }

    private Value compute(Expr expression) {
        return switch (expression) {
            case Expr.Identifier name -> frame.read(name);
            case Expr.IntLiteral literal -> IntValue.of(literal.value());
            case Expr.FloatLiteral literal -> new FloatValue(literal.value());
            case Expr.StringLiteral literal -> new StringValue(literal.octets());
            case Expr.BytesLiteral literal -> new BytesValue(literal.octets());
            case Expr.ListLiteral list -> new ListValue(evaluateAll(list.elements()));
            case Expr.TupleLiteral tuple -> new TupleValue(evaluateAll(tuple.elements()));
            case Expr.DictLiteral dict -> dict(dict);
            case Expr.ListComprehension comprehension -> {
                var list = new ListValue(List.of());
                iterate(
                        comprehension.clauses(),
                        0,
                        () -> list.append(evaluate(comprehension.element())));
                yield list;
            }
            case Expr.DictComprehension comprehension -> {
                var dict = new DictValue();
                var entry = comprehension.entry();
                iterate(
                        comprehension.clauses(),
                        0,
                        () -> dict.put(evaluate(entry.key()), evaluate(entry.value())));
                yield dict;
            }
            case Expr.Unary unary -> Operators.unary(unary.operator(), evaluate(unary.operand()));
            case Expr.Binary binary -> binary(binary);
            case Expr.Conditional choice ->
                    evaluate(
                            evaluate(choice.condition()).truth()
                                    ? choice.whenTrue()
                                    : choice.whenFalse());
            case Expr.Dot dot -> ValueAttributes.get(evaluate(dot.receiver()), dot.name());
            case Expr.Index index ->
                    Subscripts.get(evaluate(index.receiver()), evaluate(index.key()));
            case Expr.Slice slice ->
                    Subscripts.slice(
                            evaluate(slice.receiver()),
                            evaluateOrNone(slice.start()),
                            evaluateOrNone(slice.stop()),
                            evaluateOrNone(slice.step()));
            case Expr.Call call -> call(call);
            case Expr.FunctionLiteral function -> function(function);
        };
    }

    private List<Value> evaluateAll(List<Expr> expressions) {
        var values = new ArrayList<Value>(expressions.size());
        for (var expression : expressions) {
            values.add(evaluate(expression));
        }
        return values;
    }

    private Value dict(Expr.DictLiteral literal) {
        var dict = new DictValue();
        for (var entry : literal.entries()) {
            var key = evaluate(entry.key());
            var value = evaluate(entry.value());
            if (dict.contains(key)) {
                throw StarlarkException.failure("duplicate key: " + ValuePrinter.describe(key))
                        .at(entry.key().position());
            }
            dict.put(key, value);
        }
        return dict;
    }

    private Value binary(Expr.Binary binary) {
        var left = evaluate(binary.left());
        return switch (binary.operator()) {
            case AND -> left.truth() ? evaluate(binary.right()) : left;
            case OR -> left.truth() ? left : evaluate(binary.right());
            default -> Operators.binary(binary.operator(), left, evaluate(binary.right()));
        };
    }

    /// Runs a comprehension's `for` and `if` clauses from `index` on as nested loops and filters,
    /// with `body` innermost.
    private void iterate(List<Expr.Clause> clauses, int index, Runnable body) {
        if (index == clauses.size()) {
            body.run();
            return;
        }
        RunBudget.enter();
        try {
            switch (clauses.get(index)) {
                case Expr.IfClause filter -> {
                    if (evaluate(filter.condition()).truth()) {
                        iterate(clauses, index + 1, body);
                    }
                }
                case Expr.ForClause loop ->
                        IterableValue.of(evaluate(loop.iterable()))
                                .forEach(element -> {
                                    assign(loop.target(), element);
                                    iterate(clauses, index + 1, body);
                                });
            }
        } finally {
            RunBudget.leave();
        }
    }

    private Value function(Expr.FunctionLiteral function) {
        RunBudget.step(function.parameters().size());
        var defaults = new HashMap<String, Value>();
        for (var parameter : function.parameters()) {
            if (parameter.defaultValue() != null) {
                defaults.put(parameter.name(), evaluate(parameter.defaultValue()));
            }
        }
        return new FunctionValue(function, defaults, frame);
    }

    private Value call(Expr.Call call) {
        var callee = evaluate(call.callee());
        var positional = new ArrayList<Value>();
        var keywords = new ArrayList<CallArguments.Keyword>();
        for (var argument : call.arguments()) {
            var value = evaluate(argument.value());
            switch (argument.form()) {
                case PLAIN -> positional.add(value);
                case NAMED -> keywords.add(new CallArguments.Keyword(argument.name(), value));
                case STAR -> positional.addAll(spreadPositional(value));
                case STAR_STAR -> keywords.addAll(spreadKeywords(value));
            }
        }
        if (!(callee instanceof CallableValue function)) {
            throw StarlarkException.failure("invalid call of non-function (" + callee.type() + ")");
        }
        return function.call(new CallArguments(call.position(), positional, keywords));
    }

    private static List<Value> spreadPositional(Value value) {
        if (!(value instanceof IterableValue iterable)) {
            throw StarlarkException.failure(
                    "argument after * must be iterable, not " + value.type());
        }
        var elements = iterable.toList();
        RunBudget.allocate((long) elements.size() * RunBudget.OBJECT);
        return elements;
    }

    private static List<CallArguments.Keyword> spreadKeywords(Value value) {
        if (!(value instanceof DictValue dict)) {
            throw StarlarkException.failure(
                    "argument after ** must be a mapping, not " + value.type());
        }
        var keywords = new ArrayList<CallArguments.Keyword>();
        dict.forEachEntry((key, entry) -> {
            if (!(key instanceof StringValue name)) {
                throw StarlarkException.failure("keywords must be strings, not " + key.type());
            }
            RunBudget.allocate(RunBudget.OBJECT + name.size());
            keywords.add(new CallArguments.Keyword(name.text(), entry));
        });
        return keywords;
    }

    private void unpack(List<Expr> targets, Value value) {
        if (!(value instanceof IterableValue iterable)) {
            throw StarlarkException.failure("got " + value.type() + " in sequence assignment");
        }
        var elements = iterable.take(targets.size() + 1L);
        if (elements.size() != targets.size()) {
            long count = value instanceof SizedValue sized ? sized.size() : elements.size();
            throw StarlarkException.failure(
                    "too "
                            + (count > targets.size() ? "many" : "few")
                            + " values to unpack (got "
                            + count
                            + ", want "
                            + targets.size()
                            + ")");
        }
        for (int i = 0; i < targets.size(); i++) {
            assign(targets.get(i), elements.get(i));
        }
    }
}
