package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.TupleValue;
import dev.pileus.starlark.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/// The string methods that split and strip.
final class StringSplitting {
    private static final int NEXT_LINE = 0x85;

    private StringSplitting() {}

    /// Returns whether a code point has Unicode's property `White_Space`.
    static boolean isSpace(int codePoint) {
        return (codePoint >= '\t' && codePoint <= '\r')
                || codePoint == NEXT_LINE
                || Character.isSpaceChar(codePoint);
    }

    static Value strip(StringValue string, BuiltinCall call, boolean left, boolean right) {
        var arguments = call.positional(0, 1);
        var chosen = arguments.has(0) ? arguments.string(0).text() : "";
        IntPredicate stripped =
                chosen.isEmpty()
                        ? StringSplitting::isSpace
                        : codePoint -> {
                            RunBudget.scan(chosen.length());
                            return chosen.indexOf(codePoint) >= 0;
                        };
        var octets = string.octets();
        int from = left ? skipForward(octets, 0, stripped) : 0;
        int to = right ? skipBackward(octets, octets.length(), stripped) : octets.length();
        return string.substring(from, Math.max(from, to));
    }

    static Value partition(StringValue string, BuiltinCall call, boolean last) {
        var separator = call.positional(1, 1).string(0);
        if (!separator.truth()) {
            throw call.error("empty separator");
        }
        int length = string.octets().length();
        int index =
                last
                        ? string.findLast(separator.octets(), 0, length)
                        : string.find(separator.octets(), 0, length);
        if (index < 0) {
            var empty = StringValue.of("");
            return last ? TupleValue.of(empty, empty, string) : TupleValue.of(string, empty, empty);
        }
        return TupleValue.of(
                string.substring(0, index),
                separator,
                string.substring(index + separator.octets().length(), length));
    }

    static Value split(StringValue string, BuiltinCall call, boolean fromRight) {
        var arguments = call.positional(0, 2);
        long limit = arguments.integer(1, -1);
        long most = limit < 0 ? Long.MAX_VALUE : limit;
        return new ListValue(
                switch (arguments.get(0)) {
                    case NoneValue _ ->
                            fromRight ? wordsFromRight(string, most) : words(string, most);
                    case StringValue(String separator) when separator.isEmpty() ->
                            throw StarlarkException.failure("split: empty separator");
                    case StringValue(String separator) ->
                            fromRight
                                    ? fieldsFromRight(string, separator, most)
                                    : fields(string, separator, most);
                    case Value other ->
                            throw StarlarkException.failure(
                                    "split: got " + other.type() + " for separator, want string");
                });
    }

    static Value splitLines(StringValue string, BuiltinCall call) {
        boolean keepEnds = call.positional(0, 1).flag(0);
        var lines = new ListValue(List.of());
        int length = string.octets().length();
        int start = 0;
        while (start < length) {
            int lineBreak = string.find("\n", start, length);
            int next = lineBreak < 0 ? length : lineBreak + 1;
            lines.append(string.substring(start, keepEnds || lineBreak < 0 ? next : lineBreak));
            start = next;
        }
        return lines;
    }

    private static List<Value> fields(StringValue string, String separator, long most) {
        var fields = new ArrayList<Value>();
        int length = string.octets().length();
        int start = 0;
        while (fields.size() < most) {
            int end = string.find(separator, start, length);
            if (end < 0) {
                break;
            }
            fields.add(string.substring(start, end));
            start = end + separator.length();
        }
        fields.add(string.substring(start, length));
        return fields;
    }

    /// Implements `rsplit` with a separator. Finds the separators from the left, as starlark-go
    /// does, which matters if they overlap.
    private static List<Value> fieldsFromRight(StringValue string, String separator, long most) {
        var fields = fields(string, separator, Long.MAX_VALUE);
        var joined = fields.subList(0, (int) Math.max(1, fields.size() - most));
        long length =
                joined.stream()
                        .mapToLong(field -> ((StringValue) field).size() + separator.length())
                        .sum();
        joined.clear();
        fields.addFirst(string.substring(0, (int) length - separator.length()));
        return fields;
    }

    private static List<Value> words(StringValue string, long most) {
        var octets = string.octets();
        var words = new ArrayList<Value>();
        int start = skipForward(octets, 0, StringSplitting::isSpace);
        while (start < octets.length()) {
            int end =
                    words.size() < most
                            ? skipForward(octets, start, c -> !isSpace(c))
                            : octets.length();
            words.add(string.substring(start, end));
            start = skipForward(octets, end, StringSplitting::isSpace);
        }
        return words;
    }

    private static List<Value> wordsFromRight(StringValue string, long most) {
        var octets = string.octets();
        var words = new ArrayList<Value>();
        int end = skipBackward(octets, octets.length(), StringSplitting::isSpace);
        while (end > 0) {
            int start = words.size() < most ? skipBackward(octets, end, c -> !isSpace(c)) : 0;
            words.add(string.substring(start, end));
            end = skipBackward(octets, start, StringSplitting::isSpace);
        }
        return words.reversed();
    }

    private static int skipForward(String octets, int from, IntPredicate skipped) {
        int index = from;
        while (index < octets.length() && skipped.test(Utf8.codePointAt(octets, index))) {
            RunBudget.step(1);
            index += Utf8.widthAt(octets, index);
        }
        return index;
    }

    private static int skipBackward(String octets, int from, IntPredicate skipped) {
        int index = from;
        while (index > 0 && skipped.test(Utf8.codePointAt(octets, Utf8.previous(octets, index)))) {
            RunBudget.step(1);
            index = Utf8.previous(octets, index);
        }
        return index;
    }
}
