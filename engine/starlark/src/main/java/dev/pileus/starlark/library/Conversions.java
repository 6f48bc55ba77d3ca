package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.FloatValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.NumberValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The built-in functions that convert between numbers, strings and bytes.
final class Conversions {
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?\\d++)?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile(
                    "[+-]?0[xX](\\p{XDigit}++\\.?+\\p{XDigit}*+|\\.\\p{XDigit}++)[pP][+-]?\\d++");
    private static final Map<String, Integer> RADIX_BY_PREFIX = Map.of("0b", 2, "0o", 8, "0x", 16);

    private Conversions() {}

    static Value toStr(BuiltinCall call) {
        return switch (call.single()) {
            case StringValue string -> string;
            case BytesValue bytes -> StringValue.of(bytes.text());
            case Value other -> new ValuePrinter().repr(other).toValue();
        };
    }

    static Value toBytes(BuiltinCall call) {
        return switch (call.single()) {
            case BytesValue bytes -> bytes;
            case StringValue string -> BytesValue.ofOctets(Utf8.encode(string.text()));
            case IterableValue iterable -> {
                var octets = new StringBuilder();
                iterable.forEach(element ->
                        octets.append(
                                StarlarkException.prefixing(
                                        "bytes: at index " + octets.length() + ", ",
                                        () -> octet(element))));
                yield BytesValue.ofOctets(octets.toString());
            }
            case Value other ->
                    throw call.error(
                            "got " + other.type() + ", want string, bytes, or iterable of ints");
        };
    }

    static Value toInt(BuiltinCall call) {
        var arguments = call.bind(1, "x", "base");
        var value = arguments.get(0);
        if (value instanceof StringValue string) {
            int base = arguments.has(1) ? base(call, arguments.get(1)) : 10;
            var text = string.text();
            return parseInt(text.toLowerCase(Locale.ROOT), base)
                    .filter(_ -> text.length() == string.size())
                    .map(IntValue::of)
                    .orElseThrow(
                            () -> call.error("invalid literal with base " + base + ": " + text));
        }
        if (arguments.has(1)) {
            throw call.error("can't convert non-string with explicit base");
        }
        return value instanceof BoolValue
                ? IntValue.of(value.truth() ? 1 : 0)
                : call.named(() -> truncate(value));
    }

    static Value toFloat(BuiltinCall call) {
        var arguments = call.positional(0, 1);
        return new FloatValue(
                switch (arguments.has(0) ? arguments.get(0) : BoolValue.FALSE) {
                    case BoolValue bool -> bool.truth() ? 1 : 0;
                    case NumberValue number -> number.toDouble();
                    case StringValue string -> parseFloat(string.text());
                    case Value other ->
                            throw StarlarkException.failure(
                                    "float got " + other.type() + ", want number or string");
                });
    }

    static Value chr(BuiltinCall call) {
        var argument = call.single();
        int codePoint = StarlarkException.prefixing("chr: ", () -> IntValue.toInt32(argument));
        if (codePoint < 0) {
            throw call.error("Unicode code point " + codePoint + " out of range (<0)");
        }
        if (codePoint > Character.MAX_CODE_POINT) {
            throw call.error(
                    "Unicode code point U+%X out of range (>0x10FFFF)".formatted(codePoint));
        }
        return StringValue.ofOctets(Utf8.encode(codePoint));
    }

    static Value ord(BuiltinCall call) {
        return switch (call.single()) {
            case StringValue string -> {
                var text = string.text();
                int count = text.codePointCount(0, text.length());
                if (count != 1) {
                    throw call.error("string encodes " + count + " Unicode code points, want 1");
                }
                yield IntValue.of(text.codePointAt(0));
            }
            case BytesValue bytes when bytes.size() == 1 -> IntValue.of(bytes.octets().charAt(0));
            case BytesValue bytes ->
                    throw call.error("bytes has length " + bytes.size() + ", want 1");
            case Value other -> throw call.error("got " + other.type() + ", want string or bytes");
        };
    }

    /// Rounds a number towards zero, and refuses any other value.
    static IntValue truncate(Value value) {
        if (value instanceof NumberValue number) {
            return number.toInt();
        }
        throw StarlarkException.failure("cannot convert " + value.type() + " to int");
    }

    /// Returns the octet string of one byte, for an integer from 0 to 255.
    static String octet(Value value) {
        long number = IntValue.toInt64(value);
        if (number < 0 || number > 0xFF) {
            throw StarlarkException.failure(
                    number + " out of range (want value in unsigned 8-bit range)");
        }
        return String.valueOf((char) number);
    }

    private static int base(BuiltinCall call, Value value) {
        if (!(value instanceof IntValue)) {
            throw call.error("for base, got " + value.type() + ", want int");
        }
        int base = IntValue.toInt32(value);
        if (base != 0 && (base < Character.MIN_RADIX || base > Character.MAX_RADIX)) {
            throw call.error("base must be an integer >= 2 && <= 36");
        }
        return base;
    }

    /// Parses a lower-case string as an integer for the built-in `int`. Base 0 takes the base from
    /// a prefix such as `0x`, as a literal does.
    private static Optional<BigInteger> parseInt(String text, int base) {
        boolean negative = text.startsWith("-");
        var unsigned = negative || text.startsWith("+") ? text.substring(1) : text;
        int announced =
                unsigned.length() > 2
                        ? RADIX_BY_PREFIX.getOrDefault(unsigned.substring(0, 2), 0)
                        : 0;
        boolean prefixed = announced != 0 && (base == 0 || base == announced);
        int radix = prefixed ? announced : base == 0 ? 10 : base;
        var digits = prefixed ? unsigned.substring(2) : unsigned;
        if (digits.isEmpty()
                || !digits.chars().allMatch(digit -> Character.digit(digit, radix) >= 0)) {
            return Optional.empty();
        }
        IntValue.requireBits(digits.length());
        var number = new BigInteger(digits, radix);
        boolean obsoleteOctal =
                base == 0 && !prefixed && digits.startsWith("0") && number.signum() != 0;
        return obsoleteOctal ? Optional.empty() : Optional.of(negative ? number.negate() : number);
    }

    private static double parseFloat(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "" -> throw StarlarkException.failure("float: empty string");
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            case "nan", "+nan", "-nan" -> Double.NaN;
            default -> {
                if (!DECIMAL.matcher(text).matches() && !HEXADECIMAL.matcher(text).matches()) {
                    throw StarlarkException.failure("invalid float literal: " + text);
                }
                double number = Double.parseDouble(text);
                if (Double.isInfinite(number)) {
                    throw StarlarkException.failure("floating-point number too large");
                }
                yield number;
            }
        };
    }
}
