package dev.pileus.client;

import dev.pileus.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.MismatchedInputException;

/// Deserializes a JSON array one element at a time.
///
/// @param canonical returns an element, or an equal one that is already in memory
record ListReader<T>(Class<T> shape, UnaryOperator<T> canonical) {
    static <T> ListReader<T> of(Class<T> shape) {
        return new ListReader<>(shape, UnaryOperator.identity());
    }

    /// Reads the list. Accepts `null` and missing metadata, which servers send for some empty
    /// lists.
    ///
    /// @param source at the first token of the list, or at the end of an envelope without one
    List<T> read(JsonParser source) {
        if (source.hasToken(JsonToken.VALUE_NULL) || source.hasToken(JsonToken.END_OBJECT)) {
            return List.of();
        }
        if (!source.hasToken(JsonToken.START_ARRAY)) {
            throw MismatchedInputException.from(source, List.class, "a list was expected");
        }
        var parser = new StringSharingParser(source);
        var reader =
                Json.mapper()
                        .readerFor(shape)
                        .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        var elements = new ArrayList<T>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (!parser.hasToken(JsonToken.VALUE_NULL)) {
                Optional.<T>ofNullable(reader.readValue(parser))
                        .map(canonical)
                        .ifPresent(elements::add);
            }
        }
        return List.copyOf(elements);
    }

    /// A JSON parser that deduplicates strings by returning the same instance for one that it has
    /// read recently. Most values in a long list repeat: projects, states, image descriptions and
    /// values from profiles.
    private static final class StringSharingParser extends JsonParserDelegate {
        private static final int SLOTS = 2048;

        private final @Nullable String[] recent = new String[SLOTS];

        StringSharingParser(JsonParser parser) {
            super(parser);
        }

        @Override
        public @Nullable String getString() {
            var text = super.getString();
            if (text == null) {
                return null;
            }
            int slot = Math.floorMod(text.hashCode(), SLOTS);
            if (!text.equals(recent[slot])) {
                recent[slot] = text;
            }
            return recent[slot];
        }
    }
}
