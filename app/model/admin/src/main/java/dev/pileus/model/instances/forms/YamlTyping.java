package dev.pileus.model.instances.forms;

import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.regex.Pattern;

/// Indents, completes and explains the YAML of a configuration while it is typed.
public final class YamlTyping {
    public static final String INDENT = "  ";
    private static final int MOST_COMPLETIONS = 8;
    private static final Pattern CONFIG_KEY = Pattern.compile("( *)([\\w-]+\\.[\\w.-]+):( .*)?");

    private YamlTyping() {}

    /// Returns what replaces the part of a line before the caret when Enter is pressed. Opens an
    /// empty `{}` or `[]`, below which nothing could be added.
    public static String breakLine(String line) {
        var opened = line.replaceFirst(": (\\{}|\\[])$", ":");
        return opened
                + "\n"
                + " ".repeat(depth(line))
                + (opened.matches(".*:( [|>][-+]?)? *") ? INDENT : "");
    }

    /// Returns the keys that contain the word before the caret, if that begins an entry of
    /// `config`.
    public static List<String> completions(String text, int caret, List<String> keys) {
        var lines = List.of(text.substring(0, caret).split("\n", -1));
        var line = lines.getLast();
        boolean atEnd = caret == text.length() || text.charAt(caret) == '\n';
        var parent =
                lines.reversed().stream()
                        .filter(one -> !one.isBlank() && depth(one) < depth(line))
                        .findFirst();
        if (!atEnd
                || !line.matches(" +[\\w.-]+")
                || !parent.orElse("").stripTrailing().equals("config:")) {
            return List.of();
        }
        return keys.stream()
                .filter(key ->
                        key.contains(line.strip())
                                && !text.contains("\n" + " ".repeat(depth(line)) + key + ":"))
                .limit(MOST_COMPLETIONS)
                .toList();
    }

    /// Words a fault with its line, and names a wrong indentation where that is the cause.
    ///
    /// @param line counted from 1; 0 if unknown
    public static Phrase explain(String text, int line, Phrase fault) {
        if (line <= 0) {
            return Phrase.of("config.bad", fault);
        }
        var lines = text.lines().limit(line).toList();
        // The parser often fails only at the line after the misplaced key.
        for (int index = 0; index < lines.size(); index++) {
            var key = CONFIG_KEY.matcher(lines.get(index));
            if (key.matches() && key.group(1).isEmpty()) {
                return Phrase.of(
                        "config.badLine", index + 1, Phrase.of("forms.yaml.indent", key.group(2)));
            }
        }
        return Phrase.of("config.badLine", line, fault);
    }

    private static int depth(String line) {
        return line.length() - line.stripLeading().length();
    }
}
