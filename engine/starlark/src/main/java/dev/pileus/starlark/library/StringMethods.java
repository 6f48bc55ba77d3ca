package dev.pileus.starlark.library;

import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BoolValue;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.TupleValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The table of all Starlark string methods, and the implementations of those that search and
/// replace.
final class StringMethods {
    static final MethodTable<StringValue> TABLE =
            new MethodTable<>(StringValue.class)
                    .plain("capitalize", LetterCase::capitalize)
                    .plain("codepoint_ords", string -> new StringViews.CodePoints(string, true))
                    .plain("codepoints", string -> new StringViews.CodePoints(string, false))
                    .with("count", StringMethods::count)
                    .plain(
                            "elem_ords",
                            string -> new StringViews.Elements(string, "elem_ords", true))
                    .plain("elems", string -> new StringViews.Elements(string, "elems", false))
                    .with("endswith", (string, call) -> hasAffix(string, call, true))
                    .with("find", (string, call) -> IntValue.of(find(string, call, false)))
                    .with("format", BraceFormat::apply)
                    .with("index", (string, call) -> index(string, call, false))
                    .plain("isalnum", string -> consistsOf(string, Character::isLetterOrDigit))
                    .plain("isalpha", string -> consistsOf(string, Character::isLetter))
                    .plain("isdigit", string -> consistsOf(string, Character::isDigit))
                    .plain("islower", LetterCase::isLower)
                    .plain("isspace", string -> consistsOf(string, StringSplitting::isSpace))
                    .plain("istitle", LetterCase::isTitle)
                    .plain("isupper", LetterCase::isUpper)
                    .with("join", StringMethods::join)
                    .plain("lower", LetterCase::lower)
                    .with(
                            "lstrip",
                            (string, call) -> StringSplitting.strip(string, call, true, false))
                    .with(
                            "partition",
                            (string, call) -> StringSplitting.partition(string, call, false))
                    .with("removeprefix", StringMethods::removePrefix)
                    .with("removesuffix", StringMethods::removeSuffix)
                    .with("replace", StringMethods::replace)
                    .with("rfind", (string, call) -> IntValue.of(find(string, call, true)))
                    .with("rindex", (string, call) -> index(string, call, true))
                    .with(
                            "rpartition",
                            (string, call) -> StringSplitting.partition(string, call, true))
                    .with("rsplit", (string, call) -> StringSplitting.split(string, call, true))
                    .with(
                            "rstrip",
                            (string, call) -> StringSplitting.strip(string, call, false, true))
                    .with("split", (string, call) -> StringSplitting.split(string, call, false))
                    .with("splitlines", StringSplitting::splitLines)
                    .with("startswith", (string, call) -> hasAffix(string, call, false))
                    .with(
                            "strip",
                            (string, call) -> StringSplitting.strip(string, call, true, true))
                    .plain("title", LetterCase::title)
                    .plain("upper", LetterCase::upper);

    private StringMethods() {}

    private static Value consistsOf(StringValue string, IntPredicate kind) {
        return BoolValue.of(string.truth() && string.text().codePoints().allMatch(kind));
    }

    private static int find(StringValue string, BuiltinCall call, boolean last) {
        var arguments = call.positional(1, 3);
        var part = arguments.string(0).octets();
        var span = Subscripts.Span.of(call, arguments, 1, string.size());
        return last
                ? string.findLast(part, span.from(), span.to())
                : string.find(part, span.from(), span.to());
    }

    private static Value index(StringValue string, BuiltinCall call, boolean last) {
        int index = find(string, call, last);
        if (index < 0) {
            throw call.error("substring not found");
        }
        return IntValue.of(index);
    }

    private static Value count(StringValue string, BuiltinCall call) {
        var arguments = call.positional(1, 3);
        var part = arguments.string(0).octets();
        var span = Subscripts.Span.of(call, arguments, 1, string.size());
        return IntValue.of(occurrences(string, part, span.from(), span.to()).count());
    }

    private static Value replace(StringValue string, BuiltinCall call) {
        var arguments = call.positional(2, 3);
        var old = arguments.string(0).octets();
        var replacement = arguments.string(1).octets();
        long most = arguments.integer(2, -1);
        var places =
                occurrences(string, old, 0, string.octets().length())
                        .limit(most < 0 ? Long.MAX_VALUE : most)
                        .iterator();
        var out = new ValuePrinter();
        int copied = 0;
        while (places.hasNext()) {
            int place = places.nextInt();
            out.append(string.octets().substring(copied, place)).append(replacement);
            copied = place + old.length();
        }
        return out.append(string.octets().substring(copied)).toValue();
    }

    /// Returns the indexes of the non-overlapping occurrences of a substring. The empty string
    /// occurs before and after each code point.
    private static IntStream occurrences(StringValue string, String part, int from, int to) {
        return IntStream.iterate(
                string.find(part, from, to),
                index -> index >= 0,
                index -> {
                    int width =
                            part.isEmpty() && index < to
                                    ? Utf8.widthAt(string.octets(), index)
                                    : Math.max(1, part.length());
                    return string.find(part, index + width, to);
                });
    }

    private static Value hasAffix(StringValue string, BuiltinCall call, boolean suffix) {
        var arguments = call.positional(1, 3);
        var span = Subscripts.Span.of(call, arguments, 1, string.size());
        var affixes =
                switch (arguments.get(0)) {
                    case TupleValue tuple -> tuple.elements();
                    case StringValue single -> List.<Value>of(single);
                    case Value other ->
                            throw call.error(
                                    "got " + other.type() + ", want string or tuple of string");
                };
        for (int i = 0; i < affixes.size(); i++) {
            if (!(affixes.get(i) instanceof StringValue(String affix))) {
                throw call.error(
                        "want string, got " + affixes.get(i).type() + ", for element " + i);
            }
            int start = suffix ? span.to() - affix.length() : span.from();
            if (string.hasAt(affix, start) && affix.length() <= span.to() - span.from()) {
                return BoolValue.TRUE;
            }
        }
        return BoolValue.FALSE;
    }

    private static Value removePrefix(StringValue string, BuiltinCall call) {
        var prefix = call.positional(1, 1).string(0).octets();
        return string.hasAt(prefix, 0)
                ? string.substring(prefix.length(), string.octets().length())
                : string;
    }

    private static Value removeSuffix(StringValue string, BuiltinCall call) {
        var suffix = call.positional(1, 1).string(0).octets();
        int start = string.octets().length() - suffix.length();
        return string.hasAt(suffix, start) ? string.substring(0, start) : string;
    }

    private static Value join(StringValue separator, BuiltinCall call) {
        var out = new ValuePrinter();
        var before = "";
        for (var element : call.positional(1, 1).iterable(0).toList()) {
            if (!(element instanceof StringValue)) {
                throw call.error("in list, want string, got " + element.type());
            }
            out.append(before).str(element);
            before = separator.octets();
        }
        return out.toValue();
    }
}
