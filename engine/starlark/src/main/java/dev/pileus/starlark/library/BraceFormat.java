package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;

/// Implements the string method `format`. Starlark has no format specifications.
final class BraceFormat {
    private final BuiltinCall call;
    private final ValuePrinter out = new ValuePrinter();
    private int automaticFields;
    private boolean numberedManually;

    private BraceFormat(BuiltinCall call) {
        this.call = call;
    }

    static Value apply(StringValue format, BuiltinCall call) {
        RunBudget.scan(format.size());
        return new BraceFormat(call).expand(format.octets());
    }

    private Value expand(String format) {
        int index = 0;
        while (index < format.length()) {
            char next = format.charAt(index);
            if (format.startsWith("{{", index) || format.startsWith("}}", index)) {
                out.append(String.valueOf(next));
                index += 2;
            } else if (next == '}') {
                throw call.error("single '}' in format");
            } else if (next == '{') {
                int end = format.indexOf('}', index);
                if (end < 0) {
                    throw call.error("unmatched '{' in format");
                }
                field(format.substring(index + 1, end));
                index = end + 1;
            } else {
                out.append(String.valueOf(next));
                index++;
            }
        }
        return out.toValue();
    }

    /// Expands a replacement field `{name!conversion:specification}` of a format string; each of
    /// its parts is optional.
    private void field(String field) {
        int colon = field.indexOf(':', Math.max(0, field.indexOf('!')));
        var head = colon < 0 ? field : field.substring(0, colon);
        int bang = head.indexOf('!');
        var value = argument(Utf8.decode(bang < 0 ? head : head.substring(0, bang)));
        if (colon >= 0 && colon < field.length() - 1) {
            throw StarlarkException.failure(
                    "format spec features not supported in replacement fields: "
                            + Utf8.decode(field.substring(colon + 1)));
        }
        var conversion = bang < 0 ? "s" : head.substring(bang + 1);
        switch (conversion) {
            case "s" -> out.str(value);
            case "r" -> out.repr(value);
            default -> throw call.error("unknown conversion \"" + Utf8.decode(conversion) + "\"");
        }
    }

    private Value argument(String name) {
        if (name.isEmpty()) {
            if (numberedManually) {
                throw call.error(
                        "cannot switch from manual field specification to automatic field numbering");
            }
            return positional(automaticFields++);
        }
        if (!name.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return keyword(name);
        }
        if (automaticFields > 0) {
            throw call.error(
                    "cannot switch from automatic field numbering to manual field specification");
        }
        numberedManually = true;
        return positional(
                name.chars()
                        .reduce(
                                0,
                                (sum, digit) ->
                                        Math.clamp(sum * 10L + digit - '0', 0, Integer.MAX_VALUE)));
    }

    private Value positional(int index) {
        if (index >= call.arguments().positional().size()) {
            throw call.error("tuple index out of range");
        }
        return call.arguments().positional().get(index);
    }

    private Value keyword(String name) {
        for (var keyword : call.arguments().keywords()) {
            RunBudget.scan(name.length());
            if (keyword.name().equals(name)) {
                return keyword.value();
            }
        }
        if (name.contains(".")) {
            throw call.error(
                    "attribute syntax x.y is not supported in replacement fields: " + name);
        }
        if (name.contains("[")) {
            throw call.error("element syntax a[i] is not supported in replacement fields: " + name);
        }
        throw call.error(
                name.contains("{")
                        ? "nested replacement fields not supported"
                        : "keyword " + name + " not found");
    }
}
