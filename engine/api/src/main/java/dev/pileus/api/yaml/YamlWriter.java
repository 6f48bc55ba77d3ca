package dev.pileus.api.yaml;

import dev.pileus.api.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;

/// Writes block-style YAML that [YamlReader] and the stock clients read back unchanged.
public final class YamlWriter {
    /// Matches what YAML 1.1, YAML 1.2 or Go's parser would not read as text without quotes.
    private static final Pattern AMBIGUOUS =
            Pattern.compile(
                    """
                      y | n | yes | no | on | off | true | false | null | ~ | = | <<
                    | [-+]? \\. (inf | nan)
                    | [-+_]*+ [0-9_]*+ \\.? [0-9_]*+ (e [-+_0-9]++)?
                    | [-+_]*+ 0 _*+ [xob] [-+_0-9a-f]++
                    | [-+]? [0-9_]++ : [0-9:]++ (\\. [0-9_]*+)?
                    | [0-9]{4} - [0-9]{1,2} - [0-9]{1,2} ([t\\s] .*)?
                    """,
                    Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    /// Matches characters that are only safe as escapes in double quotes.
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Cs}\\u2028\\u2029\\uFEFF\\uFFFE\\uFFFF&&[^\\n]]");

    private final Emitter emitter;

    private YamlWriter(Emitter emitter) {
        this.emitter = emitter;
    }

    /// Formats maps, collections, strings, numbers, booleans and null as YAML. In a [YamlNode],
    /// `true` and `12` stay without quotes if they had none. Any other object is written as its
    /// JSON form.
    public static String write(Object document) {
        return write(document, new DumperOptions());
    }

    /// Works as [#write(Object)], but escapes every character that is not ASCII.
    public static String writeAscii(Object document) {
        var options = new DumperOptions();
        options.setAllowUnicode(false);
        return write(document, options);
    }

    private static String write(Object document, DumperOptions options) {
        options.setSplitLines(false);
        var text = new StringWriter();
        var emitter = new Emitter(text, options);
        try {
            emitter.emit(new StreamStartEvent(null, null));
            emitter.emit(new DocumentStartEvent(null, null, false, null, null));
            new YamlWriter(emitter).value(document);
            emitter.emit(new DocumentEndEvent(null, null, false));
            emitter.emit(new StreamEndEvent(null, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private void value(@Nullable Object value) throws IOException {
        switch (value) {
            case null -> scalar("null", ScalarStyle.PLAIN);
            case String text -> scalar(text, style(text));
            case Number _, Boolean _ -> scalar(value.toString(), ScalarStyle.PLAIN);
            case Map<?, ?> map -> mapping(map);
            case Collection<?> items -> sequence(items);
            case YamlNode node -> node(node);
            default -> value(Json.mapper().convertValue(value, Object.class));
        }
    }

    private void node(YamlNode node) throws IOException {
        switch (node.content()) {
            case YamlNode.Mapping(var entries) -> mapping(entries);
            case YamlNode.Sequence(var items) -> sequence(items);
            case YamlNode.Scalar _ when node.isNull() -> value(null);
            case YamlNode.Scalar(var text, var plain) ->
                    scalar(
                            text,
                            plain && AMBIGUOUS.matcher(text).matches()
                                    ? ScalarStyle.PLAIN
                                    : style(text));
        }
    }

    private void mapping(Map<?, ?> map) throws IOException {
        emitter.emit(new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
        for (var entry : map.entrySet()) {
            value(String.valueOf(entry.getKey()));
            value(entry.getValue());
        }
        emitter.emit(new MappingEndEvent(null, null));
    }

    private void sequence(Collection<?> items) throws IOException {
        emitter.emit(new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
        for (var item : items) {
            value(item);
        }
        emitter.emit(new SequenceEndEvent(null, null));
    }

    /// Emits a scalar in the given style. The emitter adds quotes where YAML syntax does not allow
    /// that style.
    private void scalar(String text, ScalarStyle style) throws IOException {
        emitter.emit(
                new ScalarEvent(
                        null, null, new ImplicitTuple(true, true), text, null, null, style));
    }

    private static ScalarStyle style(String text) {
        if (UNPRINTABLE.matcher(text).find()) {
            return ScalarStyle.DOUBLE_QUOTED;
        }
        if (text.contains("\n")) {
            return text.isBlank() ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.LITERAL;
        }
        return AMBIGUOUS.matcher(text).matches() ? ScalarStyle.SINGLE_QUOTED : ScalarStyle.PLAIN;
    }
}
