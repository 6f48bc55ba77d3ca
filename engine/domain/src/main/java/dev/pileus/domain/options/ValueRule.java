package dev.pileus.domain.options;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the value of a configuration key. Error messages match those of LXD and Incus.
@FunctionalInterface
public interface ValueRule {
    /// Returns the error message for an invalid value; empty if the value is valid.
    Optional<String> complaint(String value);

    /// Throws 400 for an invalid value, with the prefix before the error message.
    default void require(String value, String prefix) {
        var complaint = complaint(value);
        if (complaint.isPresent()) {
            throw new ApiException(400, prefix + complaint.get());
        }
    }

    /// Returns a rule that reports this rule's refusals of a form that Incus accepts as a limit of
    /// this server instead of as a mistake.
    ///
    /// @param form a regular expression
    /// @param instead what this server accepts
    default ValueRule lacking(String form, String instead) {
        return value ->
                complaint(value)
                        .map(complaint ->
                                value.matches(form)
                                        ? "\"%s\" is not supported by this server: use %s"
                                                .formatted(value, instead)
                                        : complaint);
    }

    static ValueRule anything() {
        return value -> Optional.empty();
    }

    /// Returns the rule that accepts `true`, `false` and their usual synonyms.
    static ValueRule bool() {
        var words = Set.of("true", "false", "1", "0", "yes", "no", "on", "off");
        return value ->
                unless(
                        words.contains(value.toLowerCase(Locale.ROOT)),
                        "Invalid value for a boolean \"" + value + "\"");
    }

    static ValueRule integer() {
        return value -> unless(isLong(value), "Invalid value for an integer \"" + value + "\"");
    }

    /// Returns the rule that accepts an integer from 0 to 2^32 - 1.
    static ValueRule count() {
        return value ->
                unless(
                        value.matches("\\d{1,18}") && Long.parseLong(value) < 1L << 32,
                        "Invalid value for uint32 \"" + value + "\"");
    }

    static ValueRule oneOf(String... values) {
        var allowed = List.of(values);
        return value ->
                unless(
                        allowed.contains(value),
                        "Invalid value \"%s\" (not one of [%s])"
                                .formatted(value, String.join(" ", allowed)));
    }

    static ValueRule matching(Pattern pattern) {
        return value -> unless(pattern.matcher(value).matches(), "Invalid value: " + value);
    }

    /// Returns the rule that accepts a number of bytes or bits, such as `10GiB`.
    static ValueRule size() {
        return value -> unless(Sizes.isWellFormed(value), "Invalid value: " + value);
    }

    /// Returns the rule that accepts a size such as `10GiB`, or a percentage.
    static ValueRule sizeOrPercent() {
        return value -> value.matches("\\d{1,3}%") ? Optional.empty() : size().complaint(value);
    }

    /// Accepts an image compression program, optionally with arguments.
    static ValueRule compression() {
        return matching(Patterns.COMPRESSION)
                .lacking("(lz4|lzma|pigz|pzstd|squashfs)( .*)?", "gzip, bzip2, xz, zstd or none");
    }

    /// Returns the rule that accepts the permissions of a file in octal.
    static ValueRule mode() {
        return matching(Pattern.compile("0{0,8}[0-7]{1,3}"))
                .lacking("0*[0-7]{4}", "a mode up to 0777");
    }

    private static Optional<String> unless(boolean fine, String complaint) {
        return fine ? Optional.empty() : Optional.of(complaint);
    }

    private static boolean isLong(String value) {
        return Patterns.INTEGER.matcher(value).matches()
                && new BigInteger(value).bitLength() < Long.SIZE;
    }

    /// The regular expressions of the rules.
    final class Patterns {

        static final Pattern INTEGER = Pattern.compile("[+-]?\\d{1,19}");

        static final Pattern COMPRESSION = Pattern.compile("((gzip|bzip2|xz|zstd|none)( .*)?)?");

        private Patterns() {}
    }
}
