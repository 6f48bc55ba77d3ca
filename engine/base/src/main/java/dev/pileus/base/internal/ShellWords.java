package dev.pileus.base.internal;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Quotes a text as one word for a POSIX shell.
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

    private ShellWords() {}

    /// Returns a command line that runs the script, in printable ASCII without double quotes, which
    /// Java on Windows does not escape. The host's `printf` decodes it, so standard input stays
    /// free.
    public static String sshArgument(String script) {
        var encoded = new StringBuilder();
        for (byte each : script.getBytes(StandardCharsets.UTF_8)) {
            if (each < ' ' || each > '~' || "\"'\\!".indexOf(each) >= 0) {
                encoded.append("\\0%03o".formatted(Byte.toUnsignedInt(each)));
            } else {
                encoded.append((char) each);
            }
        }
        return "sh -c 'IFS=; set -f; exec sh -c $(printf %b $1)' sh '" + encoded + "'";
    }

    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /// Leaves a word as it is if a shell would, for commands that people read.
    public static String quotedIfNeeded(String text) {
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }
}
