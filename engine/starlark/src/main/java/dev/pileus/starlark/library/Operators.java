package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.TokenKind;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.DictValue;
import dev.pileus.starlark.value.FloatValue;
import dev.pileus.starlark.value.HashedValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NumberValue;
import dev.pileus.starlark.value.OctetsValue;
import dev.pileus.starlark.value.RangeValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.SequenceValue;
import dev.pileus.starlark.value.SetValue;
import dev.pileus.starlark.value.SizedValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValueComparison;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;

/// Implements Starlark's unary and binary operators, except `and` and `or`, which the evaluator
/// short-circuits.
public final class Operators {
    /// The result size from which a repetition such as `"a" * n` is refused whatever the memory
    /// budget, as in starlark-go.
    private static final long EXCESSIVE_REPEAT = 1L << 30;

    private Operators() {}

    public static Value unary(TokenKind operator, Value operand) {
        if (operator == TokenKind.NOT) {
            return BoolValue.of(!operand.truth());
        }
        return switch (operand) {
            case NumberValue number when operator == TokenKind.PLUS -> number;
            case IntValue x when operator == TokenKind.MINUS -> IntValue.of(x.big().negate());
            case IntValue x when operator == TokenKind.TILDE -> IntValue.of(x.big().not());
            case FloatValue(double x) when operator == TokenKind.MINUS -> new FloatValue(-x);
            default ->
                    throw StarlarkException.failure(
                            "unknown unary op: " + operator.text() + " " + operand.type());
        };
    }

    public static Value binary(TokenKind operator, Value left, Value right) {
        return switch (operator) {
            case EQUAL -> BoolValue.of(ValueComparison.equal(left, right));
            case NOT_EQUAL -> BoolValue.of(!ValueComparison.equal(left, right));
            case LESS, LESS_EQUAL, GREATER, GREATER_EQUAL ->
                    BoolValue.of(ordered(operator, left, right));
            case IN -> BoolValue.of(contains(right, left));
            case NOT_IN -> BoolValue.of(!contains(right, left));
            default ->
                    compute(operator, left, right)
                            .orElseThrow(() -> unknown(operator, left, right));
        };
    }

    /// Returns the new value for `left op= right`. `+=` changes a list in place, `|=` a dictionary.
    public static Value augmented(TokenKind operator, Value left, Value right) {
        if (operator == TokenKind.PLUS
                && left instanceof ListValue list
                && right instanceof IterableValue more) {
            list.extend(more, "apply += to");
            return list;
        }
        if (operator == TokenKind.PIPE
                && left instanceof DictValue dict
                && right instanceof DictValue more) {
            dict.putAll(more);
            return dict;
        }
        return binary(operator, left, right);
    }

    /// Implements `<`, `<=`, `>` and `>=`, which test for subsets between sets.
    static boolean ordered(TokenKind operator, Value left, Value right) {
        boolean less = operator == TokenKind.LESS || operator == TokenKind.LESS_EQUAL;
        boolean strict = operator == TokenKind.LESS || operator == TokenKind.GREATER;
        if (left instanceof SetValue x && right instanceof SetValue y) {
            return (less ? y.containsAll(x) : x.containsAll(y))
                    && !(strict && x.size() == y.size());
        }
        int order = ValueComparison.compare(left, right, operator.text());
        return order == 0 ? !strict : (order < 0) == less;
    }

    private static Optional<Value> compute(TokenKind operator, Value left, Value right) {
        if (left instanceof NumberValue x && right instanceof NumberValue y) {
            return Arithmetic.apply(operator, x, y);
        }
        if (left instanceof SetValue x && right instanceof SetValue y) {
            return combine(operator, x, y);
        }
        return switch (operator) {
            case PLUS -> concatenate(left, right);
            case STAR -> left instanceof IntValue ? repeat(right, left) : repeat(left, right);
            case PERCENT ->
                    left instanceof StringValue format
                            ? Optional.of(PercentFormat.apply(format, right))
                            : Optional.empty();
            case PIPE ->
                    left instanceof DictValue x && right instanceof DictValue y
                            ? Optional.of(merge(x, y))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<Value> combine(TokenKind operator, SetValue left, SetValue right) {
        return switch (operator) {
            case PIPE -> Optional.of(left.union(right));
            case AMPERSAND -> Optional.of(left.intersection(right));
            case MINUS -> Optional.of(left.difference(right));
            case CARET -> Optional.of(left.symmetricDifference(right));
            default -> Optional.empty();
        };
    }

    private static DictValue merge(DictValue left, DictValue right) {
        var result = new DictValue();
        result.putAll(left);
        result.putAll(right);
        return result;
    }

    private static Optional<Value> concatenate(Value left, Value right) {
        if (left instanceof StringValue x && right instanceof StringValue y) {
            RunBudget.reserve(x.size() + y.size());
            return Optional.of(x.with(x.octets() + y.octets()));
        }
        if (left instanceof SequenceValue x
                && right instanceof SequenceValue y
                && x.type().equals(y.type())) {
            return Optional.of(
                    x.with(Stream.concat(x.elements().stream(), y.elements().stream()).toList()));
        }
        return Optional.empty();
    }

    private static Optional<Value> repeat(Value value, Value times) {
        if (times instanceof IntValue count && value instanceof OctetsValue string) {
            return Optional.of(string.with(string.octets().repeat(repetitions(string, count, 1))));
        }
        if (times instanceof IntValue count && value instanceof SequenceValue sequence) {
            var elements = new ArrayList<Value>();
            for (int i = repetitions(sequence, count, RunBudget.OBJECT); i > 0; i--) {
                elements.addAll(sequence.elements());
            }
            return Optional.of(sequence.with(elements));
        }
        return Optional.empty();
    }

    /// Returns the repeat count for `value * times`, after checking that the result fits the run's
    /// memory budget.
    private static int repetitions(SizedValue value, IntValue times, int elementBytes) {
        if (value.size() == 0) {
            return 0;
        }
        if (times.big().bitLength() >= Integer.SIZE) {
            throw StarlarkException.failure("repeat count " + times.big() + " too large");
        }
        int count = Math.max(0, times.big().intValue());
        if (value.size() * count >= EXCESSIVE_REPEAT) {
            throw StarlarkException.failure(
                    "excessive repeat (" + value.size() + " * " + count + " elements)");
        }
        RunBudget.reserve(value.size() * count * elementBytes);
        return count;
    }

    private static boolean contains(Value container, Value element) {
        return switch (container) {
            case SequenceValue sequence ->
                    !sequence.visit(each -> !ValueComparison.equal(each, element));
            case HashedValue table -> isHashable(element) && table.contains(element);
            case StringValue string when element instanceof StringValue part ->
                    hasPart(string, part.octets());
            case StringValue _ -> throw wrongOperand("'in <string>' requires string", element);
            case BytesValue bytes when element instanceof BytesValue part ->
                    hasPart(bytes, part.octets());
            case BytesValue bytes when element instanceof IntValue ->
                    hasPart(
                            bytes,
                            StarlarkException.prefixing(
                                    "int in bytes: ", () -> Conversions.octet(element)));
            case BytesValue _ -> throw wrongOperand("'in bytes' requires bytes or int", element);
            case RangeValue range when element instanceof NumberValue number ->
                    range.contains(number.toInt());
            case RangeValue _ -> throw wrongOperand("'in <range>' requires integer", element);
            default -> throw unknown(TokenKind.IN, element, container);
        };
    }

    /// Returns whether a value can be a dictionary key, so that `[] in {}` is false instead of an
    /// error, as in starlark-go.
    private static boolean isHashable(Value value) {
        try {
            value.hash();
            return true;
        } catch (StarlarkException e) {
            if (e.kind() != StarlarkException.Kind.EVALUATION) {
                throw e;
            }
            return false;
        }
    }

    private static boolean hasPart(OctetsValue whole, String part) {
        return whole.find(part, 0, whole.octets().length()) >= 0;
    }

    private static StarlarkException wrongOperand(String requirement, Value operand) {
        return StarlarkException.failure(requirement + " as left operand, not " + operand.type());
    }

    private static StarlarkException unknown(TokenKind operator, Value left, Value right) {
        return StarlarkException.failure(
                "unknown binary op: " + left.type() + " " + operator.text() + " " + right.type());
    }
}
