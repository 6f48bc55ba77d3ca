package dev.pileus.starlark.value;

import dev.pileus.starlark.source.Utf8;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/// Builds a Starlark string from raw bytes and printed values, within the run's limits of memory
/// and nesting depth.
public final class ValuePrinter {
    private static final String ESCAPED = "\007\b\f\n\r\t\013\\\"";
    private static final String ESCAPES = "abfnrtv\\\"";

    private final StringBuilder octets = new StringBuilder();

    /// The containers being printed, which appear as `[...]` inside themselves.
    private final Set<Value> open = Collections.newSetFromMap(new IdentityHashMap<>(2));

    /// Returns `repr(value)` as text.
    public static String describe(Value value) {
        return new ValuePrinter().repr(value).toValue().text();
    }

    /// Appends an octet string, which has one `char` per byte. ASCII text can be passed as it is.
    public ValuePrinter append(String more) {
        RunBudget.reserve((long) octets.length() + more.length());
        RunBudget.scan(more.length());
        octets.append(more);
        return this;
    }

    /// Appends a string as it is, and any other value as [#repr] does.
    public ValuePrinter str(Value value) {
        return value instanceof StringValue string ? append(string.octets()) : repr(value);
    }

    public ValuePrinter repr(Value value) {
        RunBudget.enter();
        try {
            value.print(this);
            return this;
        } finally {
            RunBudget.leave();
        }
    }

    public StringValue toValue() {
        return StringValue.ofOctets(octets.toString());
    }

    ValuePrinter join(List<Value> values) {
        for (int i = 0; i < values.size(); i++) {
            append(i == 0 ? "" : ", ").repr(values.get(i));
        }
        return this;
    }

    void container(Value container, String opening, String closing, Runnable content) {
        append(opening);
        if (open.add(container)) {
            content.run();
            open.remove(container);
        } else {
            append("...");
        }
        append(closing);
    }

    void quote(String string) {
        append("\"");
        for (int i = 0; i < string.length(); i += Utf8.widthAt(string, i)) {
            append(
                    Utf8.isValidAt(string, i)
                            ? escape(Utf8.codePointAt(string, i))
                            : hexEscape(string.charAt(i)));
        }
        append("\"");
    }

    private static String escape(int codePoint) {
        int known = ESCAPED.indexOf(codePoint);
        if (known >= 0) {
            return "\\" + ESCAPES.charAt(known);
        }
        if (isPrintable(codePoint)) {
            return Utf8.encode(codePoint);
        }
        if (codePoint < 0x80) {
            return hexEscape(codePoint);
        }
        return Character.isBmpCodePoint(codePoint)
                ? "\\u" + HexFormat.of().toHexDigits((char) codePoint)
                : "\\U" + HexFormat.of().toHexDigits(codePoint);
    }

    private static String hexEscape(int octet) {
        return "\\x" + HexFormat.of().toHexDigits((byte) octet);
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            case Character.SPACE_SEPARATOR -> codePoint == ' ';
            default -> true;
        };
    }
}
