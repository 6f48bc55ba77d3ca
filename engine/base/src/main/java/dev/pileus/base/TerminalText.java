package dev.pileus.base;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes control characters visible, so that a terminal does not execute text from a server or a
/// file.
public final class TerminalText {
    /// Matches control characters, line separators and Unicode bidirectional formatting characters.
    private static final Pattern CONTROL =
            Pattern.compile(
                    "[\\p{Cc}\\p{Cs}\\u061c\\u200e\\u200f\\u2028-\\u202e\\u2066-\\u2069\\ufffe\\uffff]");

    private static final Pattern CONTROL_BUT_LAYOUT = Pattern.compile("(?!\\t|\\r?\\n)" + CONTROL);
    private static final int FILE_TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;

    private TerminalText() {}

    /// Returns the text on one line, with each control character as a Unicode escape.
    public static String line(String text) {
        return escape(CONTROL, text);
    }

    /// Escapes like [#line], but keeps tabs and line breaks.
    public static String block(String text) {
        return escape(CONTROL_BUT_LAYOUT, text);
    }

    /// Returns an unbuffered writer that applies [#block] to each piece that is written.
    public static PrintWriter escaping(Writer out) {
        return new PrintWriter(new EscapingWriter(out), true);
    }

    /// Returns whether standard output may be a terminal. On Windows, that is known only if
    /// standard input is one too.
    public static boolean isOutputTerminal() {
        try {
            int mode = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode");
            return (mode & FILE_TYPE) == CHARACTER_DEVICE;
        } catch (IOException | UnsupportedOperationException noDevice) {
            return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        }
    }

    private static String escape(Pattern characters, String text) {
        return characters
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                "\\u%04x".formatted((int) found.group().charAt(0))));
    }

    private static final class EscapingWriter extends Writer {
        private final Writer out;

        EscapingWriter(Writer out) {
            this.out = out;
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            out.write(block(new String(text, offset, length)));
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
