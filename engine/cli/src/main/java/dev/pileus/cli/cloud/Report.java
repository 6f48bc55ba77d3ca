package dev.pileus.cli.cloud;

import dev.pileus.base.Sizes;
import dev.pileus.cli.base.TextTable;
import dev.pileus.cloud.Notice;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/// Prints the output of a `cloud` command. Replaces control characters, since names and messages
/// come from other computers, some before they are trusted. Thread-safe.
final class Report {

    private final PrintWriter out;

    Report(PrintWriter out) {
        this.out = out;
    }

    void line(String text) {
        out.println(text.replaceAll("[\\p{Cc}\\p{Cf}&&[^\\n]]", "?"));
        out.flush();
    }

    /// Prints an empty line and a title.
    void heading(String text) {
        line("\n" + text);
    }

    void notice(Notice notice) {
        line(
                switch (notice.level()) {
                            case INFO -> "  ";
                            case WARNING -> "  Warning: ";
                            case ERROR -> "  Error: ";
                        }
                        + notice.text());
    }

    void notices(List<Notice> notices) {
        notices.forEach(this::notice);
    }

    /// Prints an indented table; nothing if it has no rows.
    void table(List<String> columns, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            new TextTable(columns, rows)
                    .compact()
                    .lines()
                    .forEach(row -> line(" " + row.stripTrailing()));
        }
    }

    /// Formats bytes with at most one decimal, such as `1.8 TiB`.
    static String size(long bytes) {
        var size = Sizes.scale(bytes);
        return String.format(Locale.ROOT, "%.1f %s", size.amount(), size.unit())
                .replace(".0 ", " ");
    }
}
