package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/// An integer of up to [#MOST_BITS] bits.
public final class IntValue implements NumberValue {
    /// The maximum size of an integer in bits. It keeps each arithmetic operation short, since an
    /// operation cannot be interrupted.
    public static final int MOST_BITS = 32_768;

    private final long small;

    /// The integer's value if it does not fit a `long`; otherwise null.
    private final @Nullable BigInteger large;

    private IntValue(long small, @Nullable BigInteger large) {
        this.small = small;
        this.large = large;
    }

    public static IntValue of(long value) {
        return new IntValue(value, null);
    }

    public static IntValue of(BigInteger value) {
        if (value.bitLength() < Long.SIZE) {
            return of(value.longValue());
        }
        requireBits(value.bitLength());
        RunBudget.allocate(2 * RunBudget.OBJECT + value.bitLength() / Byte.SIZE);
        return new IntValue(0, value);
    }

    /// Fails if an integer of that many bits would be too large.
    public static void requireBits(long bits) {
        if (bits > MOST_BITS) {
            throw RunBudget.exceeded("integer too large");
        }
    }

    /// Returns a value as a Java `int`, or fails if it has another type or does not fit.
    public static int toInt32(Value value) {
        return (int) narrow(value, Integer.SIZE, "");
    }

    /// Returns a value as a Java `long`, or fails if it has another type or does not fit.
    public static long toInt64(Value value) {
        return narrow(value, Long.SIZE, " (want value in signed 64-bit range)");
    }

    private static long narrow(Value value, int bits, String hint) {
        if (!(value instanceof IntValue integer)) {
            throw StarlarkException.failure("got " + value.type() + ", want int");
        }
        if (integer.big().bitLength() >= bits) {
            throw StarlarkException.failure(integer.big() + " out of range" + hint);
        }
        return integer.small;
    }

    /// Returns the value as a `BigInteger`. For a value beyond 64 bits, charges the run's step
    /// budget for an operation that is quadratic in its length.
    public BigInteger big() {
        if (large == null) {
            return BigInteger.valueOf(small);
        }
        long words = large.bitLength() / Long.SIZE;
        RunBudget.scan(words * words);
        return large;
    }

    @Override
    public double toDouble() {
        double value = big().doubleValue();
        if (Double.isInfinite(value)) {
            throw StarlarkException.failure("int too large to convert to float");
        }
        return value;
    }

    @Override
    public IntValue toInt() {
        return this;
    }

    @Override
    public String type() {
        return "int";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append(large == null ? Long.toString(small) : big().toString());
    }

    @Override
    public boolean truth() {
        return large != null || small != 0;
    }

    @Override
    public int hash() {
        return big().hashCode();
    }
}
