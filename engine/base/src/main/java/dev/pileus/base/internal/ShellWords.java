package dev.pileus.base.internal;

import java.util.regex.Pattern;

/// Quotes a text as one word for a POSIX shell.
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

    private ShellWords() {}

    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /// Leaves a word as it is if a shell would, for commands that people read.
    public static String quotedIfNeeded(String text) {
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }
}
