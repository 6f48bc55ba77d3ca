package dev.pileus.model.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A page of the guide, parsed from the small part of Markdown that the guide uses. Pictures are
/// left out.
public record GuidePage(List<Block> blocks) {
    private static final Pattern PICTURE = Pattern.compile("!\\[[^\\]]*]\\([^)]*\\)");
    private static final Pattern ITEM = Pattern.compile("(-|\\d+\\.) (.*)");
    private static final Pattern MARKUP =
            Pattern.compile("\\*\\*(.+?)\\*\\*|`(.+?)`|\\[([^\\]]+)]\\(([^)]+)\\)");

    public GuidePage {
        blocks = List.copyOf(blocks);
    }

    /// A heading, a paragraph or a table.
    public sealed interface Block {}

    public record Heading(String text) implements Block {
        /// Returns the name by which a link reaches this heading, as GitHub derives it.
        public String anchor() {
            var words = text.replaceAll("[^\\p{L}\\p{N} _-]", "").strip();
            return words.toLowerCase(Locale.ROOT).replace(' ', '-');
        }
    }

    /// A paragraph, a list item with its bullet or number, or a line of code.
    public record Paragraph(List<Span> spans) implements Block {}

    /// A table whose first row holds the column titles.
    public record Table(List<List<Paragraph>> rows) implements Block {}

    /// A run of text in one style.
    ///
    /// @param target the file that a link names; empty for other styles
    public record Span(Style style, String text, String target) {}

    /// How a span is drawn.
    public enum Style {
        PLAIN,
        STRONG,
        CODE,
        LINK
    }

    public static GuidePage parse(String markdown) {
        var blocks = new ArrayList<Block>();
        boolean code = false;
        boolean continues = false;
        for (var raw : markdown.lines().toList()) {
            var line = PICTURE.matcher(raw).replaceAll("").strip();
            var item = ITEM.matcher(line);
            boolean prose = false;
            if (line.startsWith("```")) {
                code = !code;
            } else if (code) {
                blocks.add(new Paragraph(List.of(new Span(Style.CODE, raw, ""))));
            } else if (line.startsWith("#")) {
                blocks.add(new Heading(line.replaceFirst("#+ *", "")));
            } else if (line.startsWith("|")) {
                addRow(line, blocks);
            } else if (item.matches()) {
                blocks.add(paragraph(item.group(1).replace("-", "•") + " " + item.group(2)));
                prose = true;
            } else if (!line.isEmpty()) {
                addText(line, continues, blocks);
                prose = true;
            }
            continues = prose;
        }
        return new GuidePage(blocks);
    }

    private static void addText(String line, boolean continues, List<Block> blocks) {
        if (continues && blocks.getLast() instanceof Paragraph(var before)) {
            var spans = Stream.concat(before.stream(), paragraph(" " + line).spans().stream());
            blocks.set(blocks.size() - 1, new Paragraph(spans.toList()));
        } else {
            blocks.add(paragraph(line));
        }
    }

    private static void addRow(String line, List<Block> blocks) {
        if (line.matches("[-|: ]+")) {
            return;
        }
        var rows = new ArrayList<List<Paragraph>>();
        if (!blocks.isEmpty() && blocks.getLast() instanceof Table(var before)) {
            rows.addAll(before);
            blocks.removeLast();
        }
        rows.add(
                Arrays.stream(line.substring(1).split("\\|"))
                        .map(cell -> paragraph(cell.strip()))
                        .toList());
        blocks.add(new Table(List.copyOf(rows)));
    }

    private static Paragraph paragraph(String text) {
        var spans = new ArrayList<Span>();
        var found = MARKUP.matcher(text);
        int done = 0;
        while (found.find()) {
            spans.add(new Span(Style.PLAIN, text.substring(done, found.start()), ""));
            if (found.group(1) != null) {
                spans.add(new Span(Style.STRONG, found.group(1), ""));
            } else if (found.group(2) != null) {
                spans.add(new Span(Style.CODE, found.group(2), ""));
            } else {
                spans.add(new Span(Style.LINK, found.group(3), found.group(4)));
            }
            done = found.end();
        }
        spans.add(new Span(Style.PLAIN, text.substring(done), ""));
        return new Paragraph(spans.stream().filter(span -> !span.text().isEmpty()).toList());
    }
}
