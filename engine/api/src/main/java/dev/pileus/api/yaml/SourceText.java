package dev.pileus.api.yaml;

import dev.pileus.api.yaml.YamlException.Fault;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;

/// Feeds SnakeYAML's scanner from a text in memory.
///
/// The library's own reader takes quadratic time for a long line, and its scanner refuses tabs
/// between tokens. The scanner decides by `peek` and takes content from `prefix`, so `peek` shows
/// such a tab as a space, and a tab within a value stays a tab.
final class SourceText extends StreamReader {
    private static final Pattern BLOCK_HEADER = Pattern.compile("[|>][-+0-9]{0,2}[ \\t]*+(#|$)");

    private final int[] text;
    private final int[] shown;
    private int index;
    private int line;
    private int column;

    /// Prepares YAML source text for the scanner.
    ///
    /// @param source a text whose lines end in LF
    /// @throws YamlException if the text has a control character
    SourceText(String source) {
        super("");
        text = source.codePoints().toArray();
        shown = text.clone();
        // Accepts tab indentation in JSON, where indentation has no meaning.
        boolean json = source.stripLeading().startsWith("{");
        boolean blockBegins = false;
        int begin = 0;
        int number = 1;
        for (var row : source.split("\n", -1)) {
            var content = row.stripLeading();
            // Accepts leading tabs on blank and comment lines, except at the start of a block
            // scalar: its first line sets the indentation, which a tab must end.
            boolean filler = !blockBegins && (content.isEmpty() || content.startsWith("#"));
            int end = begin + row.codePointCount(0, row.length());
            check(begin, end, number++);
            showTabsAsSpaces(json || filler ? begin : begin + row.length() - content.length(), end);
            blockBegins =
                    content.isEmpty() ? blockBegins : !filler && BLOCK_HEADER.matcher(row).find();
            begin = end + 1;
        }
    }

    private void check(int begin, int end, int number) {
        for (int at = begin; at < end; at++) {
            if (!isPrintable(text[at])) {
                throw new YamlException(
                        text[at] == 0 ? Fault.NOT_UTF8 : Fault.CONTROL_CHARACTER, number);
            }
        }
    }

    /// Presents the tabs in a range to the scanner as spaces, except a tab after a backslash, which
    /// is an escape sequence.
    private void showTabsAsSpaces(int begin, int end) {
        for (int at = begin; at < end; at++) {
            if (text[at] == '\t' && (at == 0 || text[at - 1] != '\\')) {
                shown[at] = ' ';
            }
        }
    }

    /// Returns whether the indentation of the current line has a tab.
    boolean isIndentedWithTab() {
        int at = index - column;
        while (at < index && text[at] == ' ') {
            at++;
        }
        return at < text.length && text[at] == '\t';
    }

    @Override
    public Mark getMark() {
        return new Mark("", index, line, column, text, index);
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        for (int end = Math.min(index + length, text.length); index < end; index++) {
            boolean lineEnd =
                    switch (text[index]) {
                        case '\n', 0x85, 0x2028, 0x2029 -> true;
                        default -> false;
                    };
            line += lineEnd ? 1 : 0;
            column = lineEnd ? 0 : column + 1;
        }
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int offset) {
        return index + offset < shown.length ? shown[index + offset] : 0;
    }

    @Override
    public String prefix(int length) {
        return new String(text, index, Math.min(length, text.length - index));
    }

    @Override
    public String prefixForward(int length) {
        var prefix = prefix(length);
        forward(length);
        return prefix;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }
}
