package dev.pileus.base;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Quotes a text as one word for a POSIX shell.
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

    /// Matches what `sh`, `cmd.exe` or PowerShell interprets between double quotes. The two
    /// backslashes of a share's path are exempt, since only Windows can open it.
    private static final Pattern INTERPRETED =
            Pattern.compile("[\"“”„$`%!\\p{Cntrl}]|(?!^)\\\\\\\\|\\\\\\z");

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

    /// Quotes a word of a command that users paste into a terminal. On Windows, prefers double
    /// quotes, the only ones that `cmd.exe` knows; the command still suits a member's shell.
    public static String forTerminal(String text) {
        return File.separatorChar == '/' ? quotedIfNeeded(text) : forWindowsTerminal(text);
    }

    static String forWindowsTerminal(String text) {
        return PLAIN.matcher(text).matches() || INTERPRETED.matcher(text).find()
                ? quotedIfNeeded(text)
                : '"' + text + '"';
    }
}
