package dev.pileus.starlark.library;

import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;

/// The Starlark string methods that test and change letter case. Each code point maps to exactly
/// one code point, whatever the locale.
final class LetterCase {
    private static final int NONE = -1;

    private LetterCase() {}

    static Value lower(StringValue string) {
        return map(string, (_, current) -> Character.toLowerCase(current));
    }

    static Value upper(StringValue string) {
        return map(string, (_, current) -> Character.toUpperCase(current));
    }

    static Value capitalize(StringValue string) {
        return map(
                string,
                (previous, current) ->
                        previous == NONE
                                ? Character.toTitleCase(current)
                                : Character.toLowerCase(current));
    }

    static Value title(StringValue string) {
        return map(
                string,
                (previous, current) ->
                        isCased(previous)
                                ? Character.toLowerCase(current)
                                : Character.toTitleCase(current));
    }

    static Value isLower(StringValue string) {
        return isUnchanged(string, lower(string));
    }

    static Value isUpper(StringValue string) {
        return isUnchanged(string, upper(string));
    }

    static Value isTitle(StringValue string) {
        return isUnchanged(string, title(string));
    }

    private static Value isUnchanged(StringValue string, Value mapped) {
        return BoolValue.of(
                string.equals(mapped) && string.text().codePoints().anyMatch(LetterCase::isCased));
    }

    private static boolean isCased(int codePoint) {
        return Character.toLowerCase(codePoint) != codePoint
                || Character.toUpperCase(codePoint) != codePoint;
    }

    private static Value map(StringValue string, Mapping mapping) {
        var octets = string.octets();
        var out = new ValuePrinter();
        int previous = NONE;
        for (int i = 0; i < octets.length(); i += Utf8.widthAt(octets, i)) {
            int current = Utf8.codePointAt(octets, i);
            out.append(Utf8.encode(mapping.apply(previous, current)));
            previous = current;
        }
        return out.toValue();
    }

    @FunctionalInterface
    private interface Mapping {
        int apply(int previous, int current);
    }
}
