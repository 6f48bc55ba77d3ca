package dev.pileus.api.yaml;

import dev.pileus.api.yaml.YamlException.Fault;
import dev.pileus.api.yaml.YamlNode.Content;
import dev.pileus.api.yaml.YamlNode.Location;
import dev.pileus.api.yaml.YamlNode.Mapping;
import dev.pileus.api.yaml.YamlNode.Scalar;
import dev.pileus.api.yaml.YamlNode.Sequence;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/// Builds the [YamlNode] tree of one YAML document from SnakeYAML's parser events.
///
/// Does not use the library's composer, which builds the whole tree before its size can be checked:
/// a list of 4 MiB exhausts the daemon's heap. Its limit counts aliases, not what they expand to.
final class NodeBuilder {
    private static final int MAX_DEPTH = 50;

    /// The maximum size of a YAML document with all aliases expanded, so that a crafted document
    /// cannot exhaust the caller's memory.
    private static final long MAX_SIZE = 2L * YamlReader.LIMIT;

    /// The amount that each YAML node counts towards the size limit, in addition to the characters
    /// of its text.
    private static final int NODE_SIZE = 8;

    private static final String STANDARD_TAG = "tag:yaml.org,2002:";
    private static final Scalar MERGE = new Scalar("<<", true);

    /// The content that a YAML anchor names, with the size and depth that each alias of it counts
    /// towards the limits.
    ///
    /// @param size the expanded size of the content
    /// @param height the levels of nesting within the content
    private record Anchor(Content content, long size, int height) {}

    private final Parser parser;
    private final Map<String, Anchor> anchors = new HashMap<>();
    private long size;
    private int deepest;

    NodeBuilder(Parser parser) {
        this.parser = parser;
    }

    /// Parses the YAML stream and returns its only non-empty document, or a null node if there is
    /// none.
    YamlNode document() {
        var document = new YamlNode(new Scalar("", true), new Location(null, "", 1));
        parser.getEvent();
        while (!parser.checkEvent(Event.ID.StreamEnd)) {
            int begin = nextLine();
            parser.getEvent();
            var next = node(new Location(null, "", nextLine()), 0);
            parser.getEvent();
            if (document.isNull()) {
                document = next;
            } else if (!next.isNull()) {
                throw new YamlException(Fault.SECOND_DOCUMENT, begin);
            }
        }
        return document;
    }

    private int nextLine() {
        return parser.peekEvent().getStartMark().getLine() + 1;
    }

    private YamlNode node(Location location, int depth) {
        var event = (NodeEvent) parser.getEvent();
        if (event instanceof AliasEvent) {
            var anchor = anchors.get(event.getAnchor());
            if (anchor == null) {
                throw location.fault(Fault.UNKNOWN_ALIAS);
            }
            count(anchor.size(), depth + anchor.height(), location);
            return new YamlNode(anchor.content(), location);
        }
        long sizeBefore = size;
        int deepestBefore = deepest;
        deepest = 0;
        count(NODE_SIZE, depth, location);
        var content = content(event, location, depth);
        if (event.getAnchor() != null) {
            anchors.put(event.getAnchor(), new Anchor(content, size - sizeBefore, deepest - depth));
        }
        deepest = Math.max(deepest, deepestBefore);
        return new YamlNode(content, location);
    }

    private void count(long added, int depth, Location location) {
        size += added;
        deepest = Math.max(deepest, depth);
        if (size > MAX_SIZE || depth > MAX_DEPTH) {
            throw new YamlException(Fault.TOO_COMPLEX, location.line());
        }
    }

    private Content content(NodeEvent event, Location location, int depth) {
        if (event instanceof ScalarEvent scalar) {
            count(scalar.getValue().length(), depth, location);
            return switch (tag(scalar.getTag(), location)) {
                case "" -> new Scalar(scalar.getValue(), scalar.isPlain());
                case "null" -> new Scalar("", true);
                case "merge" -> MERGE;
                case "binary" -> new Scalar(decode(scalar.getValue(), location), false);
                default -> new Scalar(scalar.getValue(), false);
            };
        }
        tag(((CollectionStartEvent) event).getTag(), location);
        var content =
                event.is(Event.ID.MappingStart)
                        ? mapping(location, depth + 1)
                        : sequence(location, depth + 1);
        parser.getEvent();
        return content;
    }

    /// Returns the short name of a standard YAML tag, such as `str`. For any other tag, reports
    /// that the value needs quotes, since it is probably plain text that begins with `!`.
    private static String tag(@Nullable String tag, Location location) {
        if (tag == null) {
            return "";
        }
        if (!tag.matches(
                STANDARD_TAG + "(str|int|float|bool|null|timestamp|binary|merge|map|seq)")) {
            throw location.fault(Fault.NEEDS_QUOTES);
        }
        return tag.substring(STANDARD_TAG.length());
    }

    private static String decode(String base64, Location location) {
        try {
            var bytes = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw location.fault(Fault.TEXT_EXPECTED);
        }
    }

    private Content sequence(Location location, int depth) {
        var items = new ArrayList<YamlNode>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(node(new Location(location, "[" + items.size() + "]", nextLine()), depth));
        }
        return new Sequence(List.copyOf(items));
    }

    private Content mapping(Location location, int depth) {
        var entries = new LinkedHashMap<String, YamlNode>();
        var merged = new ArrayList<YamlNode>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            int line = nextLine();
            var keyNode = node(new Location(location, "", line), depth);
            if (!(keyNode.content() instanceof Scalar key)) {
                throw keyNode.fault(Fault.KEY_EXPECTED);
            }
            var value = node(location.key(key.text(), line), depth);
            if (key.equals(MERGE)) {
                if (!merged.isEmpty()) {
                    throw value.fault(Fault.DUPLICATE_KEY);
                }
                merged.addAll(value.isList() ? value.items() : List.of(value));
            } else if (entries.put(key.text(), value) != null) {
                throw value.fault(Fault.DUPLICATE_KEY);
            }
        }
        merged.forEach(source -> source.entries().forEach(entries::putIfAbsent));
        return new Mapping(Collections.unmodifiableMap(entries));
    }
}
