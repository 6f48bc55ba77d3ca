package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.math.BigDecimal;

/// Implements equality and ordering of Starlark values.
public final class ValueComparison {
    /// The maximum nesting depth of a comparison, as in starlark-go. It also ends the comparison of
    /// cyclic values.
    private static final int DEEPEST = 10;

    private ValueComparison() {}

    public static boolean equal(Value left, Value right) {
        return equal(left, right, DEEPEST);
    }

    /// Compares two Starlark values, and returns a negative number, zero or a positive number, as a
    /// `Comparator` does.
    ///
    /// @param operator the spelling of the operator, for the error message
    /// @throws StarlarkException if the values have no order
    public static int compare(Value left, Value right, String operator) {
        return compare(left, right, operator, DEEPEST);
    }

    private static boolean equal(Value left, Value right, int depth) {
        descend(depth);
        return switch (left) {
            case NumberValue x when right instanceof NumberValue y -> compareNumbers(x, y) == 0;
            case OctetsValue x when right instanceof OctetsValue y && sameType(x, y) ->
                    x.size() == y.size() && x.hasAt(y.octets(), 0);
            case SequenceValue x when right instanceof SequenceValue y && sameType(x, y) ->
                    x.size() == y.size() && firstDifference(x, y, depth) == x.size();
            case DictValue x when right instanceof DictValue y ->
                    x.size() == y.size() && x.visit(key -> sameEntry(x, y, key, depth));
            case SetValue x when right instanceof SetValue y ->
                    x.size() == y.size() && x.containsAll(y);
            case RangeValue x when right instanceof RangeValue y -> x.hasSameElements(y);
            default -> left.equals(right);
        };
    }

    private static int compare(Value left, Value right, String operator, int depth) {
        descend(depth);
        return switch (left) {
            case NumberValue x when right instanceof NumberValue y -> compareNumbers(x, y);
            case BoolValue x when right instanceof BoolValue y -> x.compareTo(y);
            case OctetsValue x when right instanceof OctetsValue y && sameType(x, y) -> {
                RunBudget.scan(Math.min(x.size(), y.size()));
                yield x.octets().compareTo(y.octets());
            }
            case SequenceValue x when right instanceof SequenceValue y && sameType(x, y) -> {
                int index = firstDifference(x, y, depth);
                yield index < x.size() && index < y.size()
                        ? compare(x.get(index), y.get(index), operator, depth - 1)
                        : Long.compare(x.size(), y.size());
            }
            default ->
                    throw StarlarkException.failure(
                            left.type() + " " + operator + " " + right.type() + " not implemented");
        };
    }

    private static boolean sameType(Value left, Value right) {
        return left.type().equals(right.type());
    }

    private static boolean sameEntry(DictValue left, DictValue right, Value key, int depth) {
        var other = right.get(key);
        return other.isPresent() && equal(left.get(key).orElseThrow(), other.get(), depth - 1);
    }

    private static int firstDifference(SequenceValue left, SequenceValue right, int depth) {
        int index = 0;
        while (index < left.size()
                && index < right.size()
                && equal(left.get(index), right.get(index), depth - 1)) {
            index++;
        }
        return index;
    }

    /// Compares two ints or floats without rounding. NaN equals itself and is above all other
    /// numbers; 0.0 and -0.0 are equal.
    private static int compareNumbers(NumberValue left, NumberValue right) {
        return switch (left) {
            case IntValue x ->
                    switch (right) {
                        case IntValue y -> x.big().compareTo(y.big());
                        case FloatValue(double y) ->
                                Double.isFinite(y)
                                        ? new BigDecimal(x.big()).compareTo(new BigDecimal(y))
                                        : Double.compare(0, y);
                    };
            case FloatValue(double x) ->
                    switch (right) {
                        case IntValue y -> -compareNumbers(y, left);
                        case FloatValue(double y) -> x == y ? 0 : Double.compare(x, y);
                    };
        };
    }

    private static void descend(int depth) {
        RunBudget.step(1);
        if (depth < 1) {
            throw StarlarkException.failure("comparison exceeded maximum recursion depth");
        }
    }
}
