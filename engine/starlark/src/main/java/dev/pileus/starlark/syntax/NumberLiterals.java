package dev.pileus.starlark.syntax;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import java.math.BigInteger;
import java.util.Map;

/// Scans the literals of integers and floats.
final class NumberLiterals {
    /// The maximum number of digits of an integer literal, since its conversion to `BigInteger`
    /// takes quadratic time.
    private static final int MOST_DIGITS = 4096;

    private NumberLiterals() {}

    static boolean isDigit(int codePoint) {
        return codePoint >= '0' && codePoint <= '9';
    }

    static boolean startsAt(SourceCursor in) {
        return isDigit(in.peek()) || (in.peek() == '.' && isDigit(in.peek(1)));
    }

    static Lexeme scan(SourceCursor in) {
        var start = in.position();
        var prefix = in.preview(2);
        int radix = radix(prefix);
        if (radix == 10) {
            return decimal(in);
        }
        in.accept(prefix);
        var digits = in.takeWhile(c -> c < 0x80 && Character.digit(c, radix) >= 0);
        if (digits.isEmpty()) {
            var name = Map.of(2, "binary", 8, "octal", 16, "hex").get(radix);
            throw StarlarkException.syntax(start, "invalid " + name + " literal");
        }
        return integer(prefix + digits, start);
    }

    /// Returns the value of an `INT` token.
    static BigInteger valueOf(String text) {
        int radix = radix(text.substring(0, Math.min(2, text.length())));
        return new BigInteger(radix == 10 ? text : text.substring(2), radix);
    }

    private static int radix(String prefix) {
        return switch (prefix) {
            case "0x", "0X" -> 16;
            case "0o", "0O" -> 8;
            case "0b", "0B" -> 2;
            default -> 10;
        };
    }

    private static Lexeme decimal(SourceCursor in) {
        var start = in.position();
        var whole = in.takeWhile(NumberLiterals::isDigit);
        var fraction = in.accept(".") ? "." + in.takeWhile(NumberLiterals::isDigit) : "";
        var exponent = "";
        if (in.accept("e") || in.accept("E")) {
            var sign = in.peek() == '+' || in.peek() == '-' ? Character.toString(in.next()) : "";
            if (!isDigit(in.peek())) {
                throw StarlarkException.syntax(in.position(), "invalid float literal");
            }
            exponent = "e" + sign + in.takeWhile(NumberLiterals::isDigit);
        }
        if (fraction.isEmpty() && exponent.isEmpty()) {
            if (whole.startsWith("0") && whole.chars().anyMatch(digit -> digit != '0')) {
                throw StarlarkException.syntax(
                        in.position(),
                        whole.chars().allMatch(digit -> digit < '8')
                                ? "obsolete form of octal literal; use 0o" + whole.substring(1)
                                : "invalid int literal");
            }
            return integer(whole, start);
        }
        var text = whole + fraction + exponent;
        if (Double.isInfinite(Double.parseDouble(text))) {
            throw StarlarkException.syntax(in.position(), "invalid float literal");
        }
        return new Lexeme(TokenKind.FLOAT, text, start);
    }

    private static Lexeme integer(String text, SourcePosition start) {
        if (text.length() > MOST_DIGITS) {
            throw StarlarkException.syntax(
                    start, "int literal has more than " + MOST_DIGITS + " digits");
        }
        return new Lexeme(TokenKind.INT, text, start);
    }
}
