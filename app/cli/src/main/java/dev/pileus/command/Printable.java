package dev.pileus.command;

import dev.pileus.base.TerminalText;
import java.util.ArrayList;
import java.util.List;

/// Escapes text from a server or a file before it is printed, so that the terminal does not execute
/// its escape sequences.
public final class Printable {
    private Printable() {}

    /// Returns the text on one line, with each control character as a visible Unicode escape.
    public static String line(String text) {
        return TerminalText.line(text);
    }

    /// Escapes control characters but keeps line breaks. Continuation lines are indented, so that
    /// untrusted text cannot be mistaken for the command's own output.
    public static String lines(String text) {
        return String.join(
                System.lineSeparator() + "    ",
                text.stripTrailing().lines().map(Printable::line).toList());
    }

    /// Aligns cells in columns, and returns one line per row.
    ///
    /// @param rows of equal length
    public static List<String> table(List<List<String>> rows) {
        var cells = rows.stream().map(row -> row.stream().map(Printable::line).toList()).toList();
        var widths = new int[cells.isEmpty() ? 0 : cells.getFirst().size()];
        for (var row : cells) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], width(row.get(column)));
            }
        }
        var lines = new ArrayList<String>();
        for (var row : cells) {
            var line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(row.get(column))
                        .repeat(' ', widths[column] - width(row.get(column)) + 2);
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    /// Returns the width of a text in terminal cells; Japanese characters take two.
    static int width(String text) {
        return text.codePoints().map(point -> isWide(point) ? 2 : 1).sum();
    }

    private static boolean isWide(int point) {
        return (point >= 0x2e80 && point <= 0xd7a3)
                || (point >= 0xf900 && point <= 0xfaff)
                || (point >= 0xff01 && point <= 0xff60)
                || point >= 0x1f300;
    }
}
