package dev.pileus.model.connections;

import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts the safety marks of a saved connection (production, read-only) to and from JSON. A mark
/// that cannot be parsed counts as set, since the file may have been edited by hand.
final class MarkEntry {
    private static final String PURPOSE = "purpose";
    private static final String READ_ONLY = "read_only";

    private MarkEntry() {}

    static ConnectionMark read(JsonNode entry) {
        var purpose =
                values(entry, PURPOSE)
                        .map(value -> purpose(value).orElse(Purpose.PRODUCTION))
                        .max(Purpose::compareTo)
                        .orElse(Purpose.UNKNOWN);
        boolean readOnly = values(entry, READ_ONLY).anyMatch(value -> flag(value).orElse(true));
        return new ConnectionMark(purpose, readOnly);
    }

    /// Returns a notice for each production or read-only mark that counts as set because its value
    /// cannot be parsed.
    static Stream<Phrase> notices(JsonNode entry) {
        var name = ConnectionEntry.name(entry);
        return Stream.concat(
                values(entry, PURPOSE)
                        .filter(value -> purpose(value).isEmpty())
                        .map(value -> Phrase.of("connect.unclear.purpose", name, value.toString())),
                values(entry, READ_ONLY)
                        .filter(value -> flag(value).isEmpty())
                        .map(value ->
                                Phrase.of("connect.unclear.readOnly", name, value.toString())));
    }

    static void write(ConnectionMark mark, ObjectNode entry) {
        entry.remove(spellings(entry, PURPOSE)).remove(spellings(entry, READ_ONLY));
        if (!mark.equals(ConnectionMark.NONE)) {
            entry.put(PURPOSE, mark.purpose().name().toLowerCase(Locale.ROOT));
            entry.put(READ_ONLY, mark.readOnly());
        }
    }

    private static Optional<Purpose> purpose(JsonNode value) {
        var word = value.stringValueOpt().map(String::strip);
        return word.filter(String::isEmpty).isPresent()
                ? Optional.of(Purpose.UNKNOWN)
                : Stream.of(Purpose.values())
                        .filter(one -> word.filter(one.name()::equalsIgnoreCase).isPresent())
                        .findFirst();
    }

    private static Optional<Boolean> flag(JsonNode value) {
        return switch (value.toString()) {
            case "true", "\"true\"" -> Optional.of(true);
            case "false", "\"false\"" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    private static Stream<JsonNode> values(JsonNode entry, String key) {
        return spellings(entry, key).stream().map(entry::path).filter(value -> !value.isNull());
    }

    /// Returns the keys that differ from `key` only in case or separators, such as `readOnly`.
    private static List<String> spellings(JsonNode entry, String key) {
        return entry.propertyNames().stream()
                .filter(name -> letters(name).equalsIgnoreCase(letters(key)))
                .toList();
    }

    private static String letters(String key) {
        return key.replaceAll("[-_ ]", "");
    }
}
