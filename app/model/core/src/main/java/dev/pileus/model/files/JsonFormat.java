package dev.pileus.model.files;

import dev.pileus.api.Json;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Converts between a value and the text of a [JsonFile]. Immutable.
public final class JsonFormat<T> {
    private static final int UNVERSIONED = 0;

    private final int version;
    private final Function<JsonNode, T> reader;
    private final Function<T, String> writer;

    private JsonFormat(int version, Function<JsonNode, T> reader, Function<T, String> writer) {
        this.version = version;
        this.reader = reader;
        this.writer = writer;
    }

    /// Returns a format whose documents have a field `version`, from 1 to `newest`.
    ///
    /// @param reader converts older versions; throws an `IllegalArgumentException` for damage
    /// @param writer includes the version
    public static <T> JsonFormat<T> versioned(
            int newest, Function<JsonNode, T> reader, Function<T, String> writer) {
        return new JsonFormat<>(newest, reader, writer);
    }

    /// Works as [#versioned], for a record that all versions map to directly.
    public static <T> JsonFormat<T> ofRecord(
            int newest, Class<T> type, Function<T, String> writer) {
        return versioned(newest, document -> Json.mapper().treeToValue(document, type), writer);
    }

    /// Returns a format that all releases read and write alike.
    public static <T> JsonFormat<T> unversioned(
            Function<JsonNode, T> reader, Function<T, String> writer) {
        return new JsonFormat<>(UNVERSIONED, reader, writer);
    }

    /// Writes a value on one line, without a line break.
    public static String compact(Object value) {
        return Json.mapper().writeValueAsString(value);
    }

    /// Writes a value on one line, with a line break.
    public static String line(Object value) {
        return compact(value) + "\n";
    }

    /// Writes a value indented, with a final line break.
    public static String indented(Object value) {
        return Json.mapper().valueToTree(value).toPrettyString() + "\n";
    }

    public String text(T value) {
        return writer.apply(value);
    }

    /// Parses bytes, so that Jackson detects a byte order mark and UTF-16.
    ///
    /// @param location becomes the message of a failure
    public T parse(String location, byte[] content) throws NewerException, DamagedException {
        try {
            var document = Json.mapper().readTree(content);
            if (version != UNVERSIONED) {
                long found = document.path("version").asLong(0);
                if (found > version) {
                    throw new NewerException(location);
                }
                requireIntact(found >= 1);
            }
            return reader.apply(document);
        } catch (JacksonException | IllegalArgumentException | DateTimeException damage) {
            throw new DamagedException(location, damage);
        }
    }

    /// Lets a reader report damage that the JSON syntax does not show.
    public static void requireIntact(boolean intact) {
        if (!intact) {
            throw new IllegalArgumentException("The document does not have the expected content");
        }
    }

    /// Thrown for a document that a later release has written.
    public static final class NewerException extends IOException {
        private static final long serialVersionUID = 1L;

        private NewerException(String location) {
            super(location);
        }
    }

    /// Thrown for content that is no document of the format.
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        private DamagedException(String location, Exception cause) {
            super(location, cause);
        }
    }
}
