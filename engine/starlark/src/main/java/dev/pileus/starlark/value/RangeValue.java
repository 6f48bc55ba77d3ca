package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.function.Predicate;

/// The result of `range`: an arithmetic sequence that takes no memory for its elements.
public final class RangeValue implements IndexableValue, IterableValue {
    private final long start;
    private final long stop;
    private final long step;
    private final long size;

    /// Creates the range from `start` up to, but excluding, `stop`.
    ///
    /// @param step not zero
    /// @throws StarlarkException if the number of elements does not fit a `long`
    public RangeValue(long start, long stop, long step) {
        this.start = start;
        this.stop = stop;
        this.step = step;
        var distance = BigInteger.valueOf(stop).subtract(BigInteger.valueOf(start));
        var count =
                new BigDecimal(distance).divide(BigDecimal.valueOf(step), 0, RoundingMode.CEILING);
        size = fit(count.toBigInteger().max(BigInteger.ZERO));
    }

    public boolean contains(IntValue number) {
        var division =
                number.big()
                        .subtract(BigInteger.valueOf(start))
                        .divideAndRemainder(BigInteger.valueOf(step));
        return division[1].signum() == 0
                && division[0].signum() >= 0
                && division[0].compareTo(BigInteger.valueOf(size)) < 0;
    }

    boolean hasSameElements(RangeValue other) {
        return size == other.size
                && (size == 0 || (start == other.start && (size == 1 || step == other.step)));
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public Value get(long index) {
        return IntValue.of(start + index * step);
    }

    @Override
    public Value slice(long first, long stride, long count) {
        var unit = BigInteger.valueOf(step);
        var newStart = BigInteger.valueOf(start).add(unit.multiply(BigInteger.valueOf(first)));
        var newStep = unit.multiply(BigInteger.valueOf(stride));
        var newStop = newStart.add(newStep.multiply(BigInteger.valueOf(count)));
        return new RangeValue(fit(newStart), fit(newStop), fit(newStep));
    }

    @Override
    public boolean visit(Predicate<Value> visitor) {
        for (long i = 0; i < size; i++) {
            RunBudget.step(1);
            if (!visitor.test(get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String type() {
        return "range";
    }

    @Override
    public int hash() {
        throw StarlarkException.failure("unhashable: range");
    }

    @Override
    public void print(ValuePrinter out) {
        var from = start == 0 && step == 1 ? "" : start + ", ";
        out.append("range(" + from + stop + (step == 1 ? "" : ", " + step) + ")");
    }

    private static long fit(BigInteger number) {
        if (number.bitLength() >= Long.SIZE) {
            throw StarlarkException.failure("range exceeds 64 bits");
        }
        return number.longValue();
    }
}
