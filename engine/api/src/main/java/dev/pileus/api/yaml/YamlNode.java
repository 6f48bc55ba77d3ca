package dev.pileus.api.yaml;

import dev.pileus.api.yaml.YamlException.Fault;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A value in a YAML document, with aliases and merges resolved. Immutable.
///
/// The accessors throw a [YamlException] with the line if the value has another form. A missing or
/// empty value, `~` and `null` read as the empty text, list or map, as false, or as 0, as they do
/// in the stock clients.
public final class YamlNode {
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    sealed interface Content {}

    /// A YAML scalar, kept as uninterpreted text.
    ///
    /// @param plain whether it was written without quotes or a tag
    record Scalar(String text, boolean plain) implements Content {}

    record Sequence(List<YamlNode> items) implements Content {}

    record Mapping(Map<String, YamlNode> entries) implements Content {}

    /// The position of a value in the YAML document: its path of keys and indexes, and its line.
    ///
    /// @param step `.key` or `[index]`
    /// @param line the line of the value's key, if it has one
    record Location(@Nullable Location parent, String step, int line) {
        Location key(String key, int keyLine) {
            return new Location(this, "." + key, keyLine);
        }

        YamlException fault(Fault fault) {
            var path = new StringBuilder();
            for (var at = this; at != null; at = at.parent()) {
                path.insert(0, at.step());
            }
            return new YamlException(
                    fault, line, path.toString().replaceFirst("^\\.", "").replaceAll("\\R", " "));
        }
    }

    private final Content content;
    private final Location location;

    YamlNode(Content content, Location location) {
        this.content = content;
        this.location = location;
    }

    /// Returns whether there is no value.
    public boolean isNull() {
        return content instanceof Scalar(var text, var plain) && plain && NULLS.contains(text);
    }

    /// Returns the line, counted from 1; for a missing key, that of its map.
    public int line() {
        return location.line();
    }

    public boolean isScalar() {
        return content instanceof Scalar;
    }

    public boolean isList() {
        return content instanceof Sequence;
    }

    public boolean isMap() {
        return content instanceof Mapping;
    }

    /// Returns the scalar as it was typed.
    public String text() {
        if (content instanceof Scalar scalar) {
            return isNull() ? "" : scalar.text();
        }
        throw fault(Fault.TEXT_EXPECTED);
    }

    /// Reads the scalar as a boolean: `true`, `yes`, `y` or `on`, or their opposites, ignoring
    /// case.
    public boolean isTrue() {
        return switch (isScalar() ? text().toLowerCase(Locale.ROOT) : "?") {
            case "true", "yes", "y", "on" -> true;
            case "false", "no", "n", "off", "" -> false;
            default -> throw fault(Fault.SWITCH_EXPECTED);
        };
    }

    /// Reads a decimal whole number.
    public long number() {
        try {
            return isNull() ? 0 : Long.parseLong(isScalar() ? text() : "?");
        } catch (NumberFormatException e) {
            throw fault(Fault.NUMBER_EXPECTED);
        }
    }

    public List<YamlNode> items() {
        if (content instanceof Sequence(var items)) {
            return items;
        }
        if (isNull()) {
            return List.of();
        }
        throw fault(Fault.LIST_EXPECTED);
    }

    /// Returns the entries of a map in the order of the document, followed by the merged ones.
    public Map<String, YamlNode> entries() {
        if (content instanceof Mapping(var entries)) {
            return entries;
        }
        if (isNull()) {
            return Map.of();
        }
        throw fault(Fault.MAP_EXPECTED);
    }

    /// Returns the value of a key of this map; a null node if the key is missing.
    public YamlNode get(String key) {
        var value = entries().get(key);
        return value != null
                ? value
                : new YamlNode(new Scalar("", true), location.key(key, location.line()));
    }

    /// Converts this node to a record, using the keys of the record's JSON form. Only boolean,
    /// number and time components are interpreted; other scalars stay text. Rejects unknown keys
    /// and an empty document.
    public <T extends Record> T as(Class<T> type) {
        return RecordBinding.bind(this, type);
    }

    Content content() {
        return content;
    }

    YamlException fault(Fault fault) {
        return location.fault(fault);
    }
}
