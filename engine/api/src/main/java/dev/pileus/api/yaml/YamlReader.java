package dev.pileus.api.yaml;

import dev.pileus.api.yaml.YamlException.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;

/// Reads one YAML or JSON document, keeping scalars as text.
///
/// Accepts anchors, merges, a byte order mark, CRLF and tabs between tokens. Every method throws a
/// [YamlException] for malformed text, duplicate keys and more than [#LIMIT_MIB] MiB.
public final class YamlReader {
    /// The largest document, in MiB of UTF-8.
    public static final int LIMIT_MIB = 4;

    static final int LIMIT = LIMIT_MIB << 20;

    private static final Pattern ODD_SPACE =
            Pattern.compile("^(?:[ -]*+|[^:#]*+:)[\\u00A0\\u3000]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    private YamlReader() {}

    /// Parses a YAML document from a stream, reading at most one byte beyond the size limit. Does
    /// not close the stream.
    public static YamlNode read(InputStream input) throws IOException {
        return read(input.readNBytes(LIMIT + 1));
    }

    /// Parses a YAML document from UTF-8 bytes. Like the stock clients, also reads UTF-16 that has
    /// a byte order mark, which Windows PowerShell writes.
    public static YamlNode read(byte[] bytes) {
        if (bytes.length > LIMIT) {
            throw new YamlException(Fault.TOO_LARGE, 0);
        }
        var input = ByteBuffer.wrap(bytes);
        var charset = TextEncoding.of(bytes);
        var text = CharBuffer.allocate(bytes.length);
        var result = charset.newDecoder().decode(input, text, true);
        var decoded = text.flip().toString();
        if (result.isError()) {
            throw new YamlException(Fault.NOT_UTF8, (int) (decoded + "?").lines().count());
        }
        return parse(decoded);
    }

    public static YamlNode read(String text) {
        if (text.length() > LIMIT || text.getBytes(StandardCharsets.UTF_8).length > LIMIT) {
            throw new YamlException(Fault.TOO_LARGE, 0);
        }
        return parse(text);
    }

    private static YamlNode parse(String text) {
        var body = TextEncoding.withoutMark(text);
        var source =
                new SourceText(unescapeSlashes(body.replace("\r\n", "\n").replace('\r', '\n')));
        try {
            return new NodeBuilder(new ParserImpl(source, options())).document();
        } catch (MarkedYAMLException malformed) {
            throw blameOddSpace(explain(malformed, source), body);
        } catch (YAMLException | IllegalArgumentException malformed) {
            // Converts these exceptions to a syntax error too: for a bad escape in a tag or an
            // out-of-range code point, SnakeYAML throws a plain JDK exception instead of its own.
            throw new YamlException(Fault.SYNTAX, source.getLine() + 1);
        }
    }

    private static LoaderOptions options() {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        return options;
    }

    /// Replaces the escape `\/` with `/` in double-quoted scalars, since SnakeYAML does not support
    /// it. Locates those scalars by scanning a copy of the text that has a supported escape in its
    /// place.
    private static String unescapeSlashes(String text) {
        if (!text.contains("\\/")) {
            return text;
        }
        var points = text.codePoints().toArray();
        var scanner = new ScannerImpl(new SourceText(text.replace("\\/", "\\_")), options());
        var result = new StringBuilder();
        int done = 0;
        try {
            while (scanner.checkToken()) {
                if (scanner.getToken() instanceof ScalarToken token
                        && token.getStyle() == ScalarStyle.DOUBLE_QUOTED) {
                    int begin = token.getStartMark().getIndex();
                    int end = token.getEndMark().getIndex();
                    result.append(new String(points, done, begin - done));
                    result.append(
                            ESCAPE.matcher(new String(points, begin, end - begin))
                                    .replaceAll(
                                            escape -> escape.group(1).equals("/") ? "/" : "$0"));
                    done = end;
                }
            }
        } catch (YAMLException | IllegalArgumentException malformed) {
            // Ignores the syntax error here: the parser hits the same error later, and reports it.
        }
        return result + new String(points, done, points.length - done);
    }

    /// Replaces a syntax error with one about a no-break or full-width space, if there is one in
    /// the indentation or after the key on the error's line or the line above.
    private static YamlException blameOddSpace(YamlException fault, String text) {
        var lines = text.lines().limit(fault.line()).toList();
        for (int index = Math.max(0, fault.line() - 2); index < lines.size(); index++) {
            if (ODD_SPACE.matcher(lines.get(index)).find()) {
                return new YamlException(Fault.ODD_SPACE, index + 1);
            }
        }
        return fault;
    }

    /// Converts SnakeYAML's syntax error to a plain message, since the original names grammar rules
    /// and quotes the input.
    private static YamlException explain(MarkedYAMLException malformed, SourceText source) {
        var context = Objects.requireNonNullElse(malformed.getContext(), "");
        var problem = Objects.requireNonNullElse(malformed.getProblem(), "");
        var found = Objects.requireNonNullElse(malformed.getProblemMark(), source.getMark());
        int line = found.getLine() + 1;
        int begin = Objects.requireNonNullElse(malformed.getContextMark(), found).getLine() + 1;
        if (problem.contains("(TAB)")) {
            return new YamlException(Fault.TAB_INDENT, line);
        } else if (problem.contains("escape")) {
            return new YamlException(Fault.BAD_ESCAPE, line);
        } else if (context.contains("quoted scalar")) {
            return new YamlException(Fault.OPEN_QUOTE, begin);
        } else if (context.contains("simple key")) {
            return new YamlException(Fault.MISSING_COLON, begin);
        } else if (problem.contains("mapping values")) {
            return new YamlException(
                    source.isIndentedWithTab() ? Fault.TAB_INDENT : Fault.EXTRA_COLON, line);
        } else if (context.contains("a flow")) {
            return new YamlException(Fault.OPEN_BRACKET, begin);
        } else if (context.matches(".*block (mapping|collection)")
                || problem.contains("<document start>")) {
            return new YamlException(Fault.INDENTATION, line);
        } else if (context.matches(".*(next token|alias|anchor|tag|block scalar|block node)")
                || problem.contains("not allowed here")) {
            return new YamlException(Fault.NEEDS_QUOTES, line);
        }
        return new YamlException(Fault.SYNTAX, line);
    }
}
