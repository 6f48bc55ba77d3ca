package dev.pileus.base.tar;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The records of a PAX extended header in their order, each written as `LENGTH KEY=VALUE\n`.
record PaxRecords(List<Map.Entry<String, String>> all) {
    static final PaxRecords NONE = new PaxRecords(List.of());

    /// Matches the length and key. GNU tar would skip blanks before a key, and end it at a NUL.
    private static final Pattern START = Pattern.compile("(\\d{1,8}) ([^\\s=\0][^=\0]*)=");

    private static final Pattern DECIMAL = Pattern.compile("\\d{1,19}");

    static PaxRecords parse(String text) throws IOException {
        var all = new ArrayList<Map.Entry<String, String>>();
        var start = START.matcher(text);
        for (var at = 0; at < text.length(); ) {
            if (!start.region(at, text.length()).lookingAt()) {
                throw malformed();
            }
            at += Integer.parseInt(start.group(1));
            if (at <= start.end() || !text.startsWith("\n", at - 1)) {
                throw malformed();
            }
            all.add(Map.entry(start.group(2), text.substring(start.end(), at - 1)));
        }
        return new PaxRecords(List.copyOf(all));
    }

    static String format(String key, Object value) {
        var rest = " " + key + "=" + value + "\n";
        var estimate = rest.length() + Integer.toString(rest.length()).length();
        return (rest.length() + Integer.toString(estimate).length()) + rest;
    }

    static long decimal(String digits) throws IOException {
        var value = DECIMAL.matcher(digits).matches() ? Long.parseUnsignedLong(digits) : -1;
        if (value < 0) {
            throw malformed();
        }
        return value;
    }

    private static IOException malformed() {
        return new StreamCorruptedException("an extended header is malformed");
    }

    /// Returns the value of the last record with a key, which overrides earlier ones.
    Optional<String> get(String key) {
        return all.reversed().stream()
                .filter(one -> one.getKey().equals(key))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// Returns whether a key can change an entry's name, type or length.
    static boolean isStructural(String key) {
        return key.equals("path")
                || key.equals("linkpath")
                || key.equals("size")
                || key.startsWith("GNU.");
    }
}
