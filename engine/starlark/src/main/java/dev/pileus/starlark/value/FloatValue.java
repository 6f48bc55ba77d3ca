package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/// A 64-bit floating-point number.
public record FloatValue(double value) implements NumberValue {
    private static final int DECIMALS = 6;

    @Override
    public double toDouble() {
        return value;
    }

    @Override
    public IntValue toInt() {
        if (!Double.isFinite(value)) {
            throw StarlarkException.failure(
                    "cannot convert float "
                            + (Double.isNaN(value) ? "NaN" : "infinity")
                            + " to integer");
        }
        return IntValue.of(new BigDecimal(value).toBigInteger());
    }

    @Override
    public String type() {
        return "float";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append(format('g'));
    }

    @Override
    public boolean truth() {
        return value != 0;
    }

    @Override
    public int hash() {
        return Double.isFinite(value) && value == Math.rint(value)
                ? toInt().hash()
                : Double.hashCode(value);
    }

    /// Formats the number as the conversions `%e`, `%f` or `%g` do. An upper-case conversion writes
    /// the exponent with `E`.
    public String format(char conversion) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "nan" : value > 0 ? "+inf" : "-inf";
        }
        RunBudget.step(RunBudget.OBJECT);
        var exact = new BigDecimal(Math.abs(value));
        var text =
                switch (Character.toLowerCase(conversion)) {
                    case 'f' -> exact.setScale(DECIMALS, RoundingMode.HALF_EVEN).toPlainString();
                    case 'e' ->
                            scientific(
                                    exact.round(
                                            new MathContext(DECIMALS + 1, RoundingMode.HALF_EVEN)),
                                    DECIMALS);
                    default -> shortest();
                };
        var sign = Math.copySign(1, value) < 0 ? "-" : "";
        return sign + (Character.isUpperCase(conversion) ? text.replace('e', 'E') : text);
    }

    /// Formats the absolute value with the fewest digits that identify it, always with a decimal
    /// point or an exponent.
    private String shortest() {
        var digits = BigDecimal.valueOf(Math.abs(value)).stripTrailingZeros();
        if (exponent(digits) < -4 || exponent(digits) >= DECIMALS) {
            return scientific(digits, digits.precision() - 1);
        }
        return digits.toPlainString() + (digits.scale() > 0 ? "" : ".0");
    }

    private static String scientific(BigDecimal number, int decimals) {
        int exponent = exponent(number);
        var mantissa = number.movePointLeft(exponent).setScale(decimals, RoundingMode.HALF_EVEN);
        return String.format(Locale.ROOT, "%se%+03d", mantissa.toPlainString(), exponent);
    }

    private static int exponent(BigDecimal number) {
        return number.precision() - number.scale() - 1;
    }
}
