package dev.pileus.model.resources.edits;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.client.Versioned;
import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Converts the writable part of a server object to and from YAML.
///
/// @param type a record, whose components are the keys
/// @param read fetches the object with its ETag; blocks
/// @param write replaces the object if the given ETag still matches; blocks
public record YamlDocument<T extends Record>(
        Class<T> type, Supplier<Versioned<T>> read, BiConsumer<T, String> write) {
    /// Thrown if a text is not valid YAML or does not match the document's type.
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Phrase fault;
        private final int line;

        private MalformedException(Phrase fault, int line) {
            super(fault.toString());
            this.fault = fault;
            this.line = line;
        }

        public Phrase fault() {
            return fault;
        }

        /// Returns the line of the error, counted from 1; 0 if unknown.
        public int line() {
            return line;
        }
    }

    public Versioned<String> load() {
        var present = read.get();
        return new Versioned<>(yaml(present.value()), present.etag());
    }

    /// Formats an API object as block-style YAML with the keys of its JSON form.
    public static String yaml(Object value) {
        return YamlWriter.write(value);
    }

    /// Parses a text locally, keeping values as typed. Rejects invalid YAML, unknown or duplicate
    /// keys, and values of the wrong form.
    public T parse(String text) throws MalformedException {
        try {
            return YamlReader.read(text).as(type);
        } catch (YamlException malformed) {
            throw new MalformedException(
                    words(malformed.fault(), malformed.path()), malformed.line());
        }
    }

    /// Returns the localised message for a YAML error at the given key path.
    public static Phrase words(YamlException.Fault fault, String path) {
        var name = fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Phrase.of("config.fault." + name, path, YamlReader.LIMIT_MIB);
    }
}
