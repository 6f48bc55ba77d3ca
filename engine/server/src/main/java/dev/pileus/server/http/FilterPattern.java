package dev.pileus.server.http;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.pileus.api.ApiException;
import java.util.Arrays;
import java.util.Optional;

/// The value of a filter clause, matched against text regardless of case. As in Incus, a value with
/// commas lists alternatives, and any other is a regular expression, which gets anchors unless it
/// contains `^` or `$`.
///
/// Patterns are untrusted input. RE2 matches in a time proportional to the size of the pattern
/// times the length of the text, and both are limited here.
final class FilterPattern {
    /// The maximum size of a pattern with its counted repetitions written out, in characters.
    private static final int MAX_SIZE = 2_000;

    /// The maximum product of a pattern's size and a text's length.
    private static final long MAX_WORK = 4_000_000;

    private static final Pattern SYNTAX = Pattern.compile("[\\\\.+*?()|\\[\\]{}^$]");
    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(\\d{1,9})\\}");

    /// Detects patterns on which RE2/J would hang: it never finishes folding the case of U+1C80 to
    /// U+1C88. Finds those letters, ranges that may include them, and the escapes that could name
    /// them.
    private static final Pattern ENDLESS_FOLDING =
            Pattern.compile(
                    "[\\x{1C80}-\\x{1C88}]|\\\\x\\{"
                            + "|(?s:\\[.*[\\x00-\\x{1C7F}]-\\\\?[\\x{1C80}-\\x{10FFFF}])");

    private final String value;
    private final Optional<Pattern> pattern;
    private final long size;

    private FilterPattern(String value, Optional<Pattern> pattern, long size) {
        this.value = value;
        this.pattern = pattern;
        this.size = size;
    }

    /// Compiles the value of a filter clause; a value that is not a valid regular expression is
    /// compared literally.
    ///
    /// @throws ApiException 400 if the pattern is too complex
    static FilterPattern of(String value) {
        if (value.contains(",") || !SYNTAX.matcher(value).find()) {
            return new FilterPattern(value, Optional.empty(), 0);
        }
        var size = size(value);
        if (size > MAX_SIZE || ENDLESS_FOLDING.matcher(value).find()) {
            throw Filter.refusal("the pattern is too complex");
        }
        var anchored = value.contains("^") || value.contains("$") ? value : "^" + value + "$";
        try {
            var compiled = Pattern.compile(anchored, Pattern.CASE_INSENSITIVE);
            return new FilterPattern(value, Optional.of(compiled), size);
        } catch (PatternSyntaxException plainText) {
            return new FilterPattern(value, Optional.empty(), 0);
        }
    }

    /// Estimates the size of a regular expression with its `{n}` repetitions written out, without
    /// compiling it. To stay an upper bound, a count after a group multiplies the whole pattern.
    private static long size(String value) {
        double atoms = value.length();
        double copies = 1;
        for (var found = REPETITION.matcher(value); found.find(); ) {
            var count = Math.max(1, Integer.parseInt(found.group(2)));
            if (found.group(1) == null) {
                atoms += count;
            } else {
                copies *= count;
            }
        }
        return (long) (atoms * copies);
    }

    /// Returns whether a field's text matches this filter value, regardless of case.
    ///
    /// @throws ApiException 400 if the pattern is too complex for a text of this length
    boolean matches(String text) {
        if (text.equalsIgnoreCase(value)) {
            return true;
        }
        if (pattern.isEmpty()) {
            return Arrays.stream(value.split(",", -1)).anyMatch(text::equalsIgnoreCase);
        }
        if (size * text.length() > MAX_WORK) {
            throw Filter.refusal(
                    "the pattern is too complex for a value of " + text.length() + " characters");
        }
        return pattern.get().matcher(text).find();
    }
}
