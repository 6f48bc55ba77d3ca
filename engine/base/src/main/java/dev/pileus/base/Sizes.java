package dev.pileus.base;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Parses and formats sizes with a unit, such as `10GiB`.
public final class Sizes {
    private static final Pattern OF_API =
            Pattern.compile("(\\d+) ?(?:([kMGTPE]|[KMGTPE]i)?(?:B|bit))?");
    private static final Pattern OF_PRESEED =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,6})?) ?(?:B|([KMGTP])(I?B)?)?");
    private static final String PREFIXES = "KMGTPE";
    private static final int PETA = 5;
    private static final int MOST_DIGITS = 18;

    private Sizes() {}

    /// Returns whether a text has the form of a size in the API, however large it is.
    public static boolean isWellFormed(String text) {
        return OF_API.matcher(text).matches();
    }

    /// Parses a size of the API into bytes or bits; empty if it is malformed or too large.
    public static OptionalLong parse(String text) {
        var match = OF_API.matcher(text);
        return match.matches() && match.group(1).length() <= MOST_DIGITS
                ? amount(match, text.contains("iB") || text.contains("ibit"))
                : OptionalLong.empty();
    }

    /// Parses a size like [#parse], but refuses a number of bits.
    public static OptionalLong parseBytes(String text) {
        return text.endsWith("bit") ? OptionalLong.empty() : parse(text);
    }

    /// Parses a size of a MicroCloud preseed, which may have a fraction and any letter case, and in
    /// which `10G` means `10GiB`.
    public static OptionalLong parsePreseed(String text) {
        var match = OF_PRESEED.matcher(text.strip().toUpperCase(Locale.ROOT));
        return match.matches() ? amount(match, !"B".equals(match.group(3))) : OptionalLong.empty();
    }

    private static OptionalLong amount(MatchResult numberAndPrefix, boolean binary) {
        var prefix = numberAndPrefix.group(2);
        int power =
                prefix == null ? 0 : PREFIXES.indexOf(Character.toUpperCase(prefix.charAt(0))) + 1;
        var unit = BigDecimal.valueOf(binary ? 1024 : 1000).pow(power);
        var amount = new BigDecimal(numberAndPrefix.group(1)).multiply(unit).toBigInteger();
        return amount.bitLength() < Long.SIZE
                ? OptionalLong.of(amount.longValue())
                : OptionalLong.empty();
    }

    /// Formats bytes in the largest unit in which [#parsePreseed] reads them back exactly.
    public static String formatPreseed(long bytes) {
        int power = Math.min(Long.numberOfTrailingZeros(bytes) / 10, PETA);
        return (bytes >> (10 * power)) + (power == 0 ? "B" : "" + PREFIXES.charAt(power - 1));
    }

    /// Formats bytes as the API does, such as `512.0MiB`.
    public static String words(long bytes) {
        var size = scale(bytes);
        return bytes < 1024
                ? bytes + "B"
                : String.format(Locale.ROOT, "%.1f%s", size.amount(), size.unit());
    }

    /// Converts bytes to the largest binary unit of which they fill at least one.
    public static Scaled scale(long bytes) {
        double amount = (double) bytes;
        int power = 0;
        for (; Math.abs(amount) >= 1024; power++) {
            amount /= 1024;
        }
        return new Scaled(amount, power == 0 ? "B" : PREFIXES.charAt(power - 1) + "iB");
    }

    /// An amount of a unit such as `GiB`.
    public record Scaled(double amount, String unit) {}
}
