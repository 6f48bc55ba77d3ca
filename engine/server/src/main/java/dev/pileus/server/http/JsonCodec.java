package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/// Reads and writes the JSON of requests and responses. Parsing is strict: scalars are not coerced,
/// and strings must be valid Unicode so that they can be stored.
public final class JsonCodec {
    /// Limits the number of tokens, since parsed objects take far more memory than their JSON.
    private static final JsonFactory LIMITED =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxTokenCount(20_000).build())
                    .build();

    private static final JsonMapper MAPPER =
            Json.mapper()
                    .rebuild()
                    .addModule(
                            new SimpleModule()
                                    .addDeserializer(String.class, new Texts())
                                    .addKeyDeserializer(String.class, new Keys()))
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    // Sorts map keys, so that all members compute the same ETags.
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .withCoercionConfig(
                            LogicalType.Textual,
                            text ->
                                    text.setCoercion(
                                                    CoercionInputShape.Integer, CoercionAction.Fail)
                                            .setCoercion(
                                                    CoercionInputShape.Float, CoercionAction.Fail)
                                            .setCoercion(
                                                    CoercionInputShape.Boolean,
                                                    CoercionAction.Fail))
                    .build();

    private JsonCodec() {}

    /// Rejects unpaired surrogates, which neither a file system nor the database can store.
    private static final class Texts extends StringDeserializer {
        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) {
            return whole(super.deserialize(parser, context), context);
        }

        static String whole(String text, DeserializationContext context) {
            if (text.codePoints()
                    .anyMatch(code -> Character.getType(code) == Character.SURROGATE)) {
                throw context.weirdStringException("", String.class, "half a character");
            }
            return text;
        }
    }

    private static final class Keys extends KeyDeserializer {
        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return Texts.whole(key, context);
        }
    }

    static byte[] bytes(Object document) {
        return MAPPER.writeValueAsBytes(document);
    }

    public static String text(Object document) {
        return MAPPER.writeValueAsString(document);
    }

    public static JsonNode tree(Object document) {
        return MAPPER.valueToTree(document);
    }

    /// Parses a request body.
    ///
    /// @throws ApiException 400 if it is not valid JSON of the given type
    public static <T> T read(byte[] body, Class<T> shape) {
        return read(MAPPER.createParser(body), shape);
    }

    /// Parses the body of a restricted or untrusted caller, rejecting more than 20,000 tokens.
    static <T> T readWithTokenLimit(byte[] body, Class<T> shape) {
        return read(LIMITED.createParser(ObjectReadContext.empty(), body), shape);
    }

    private static <T> T read(JsonParser parser, Class<T> shape) {
        try {
            var value = MAPPER.readValue(parser, shape);
            if (value == null) {
                throw new ApiException(400, "Invalid request: it holds nothing");
            }
            return value;
        } catch (JacksonException e) {
            throw new ApiException(400, complaint(e));
        }
    }

    /// Converts a JSON tree to the given type, as strictly as a request body.
    ///
    /// @throws ApiException 400 if it does not fit the type
    public static <T> T read(JsonNode part, Class<T> shape) {
        return read(bytes(part), shape);
    }

    /// Returns an error message that quotes no input values, since they may be secrets.
    private static String complaint(JacksonException problem) {
        return switch (problem) {
            case StreamConstraintsException large ->
                    "Invalid request: the document has too many parts, or too deep ones";
            case StreamReadException malformed -> {
                var place = malformed.getLocation();
                yield "Invalid request: malformed JSON at line %d, column %d"
                        .formatted(place.getLineNr(), place.getColumnNr());
            }
            case MismatchedInputException wrong ->
                    "Invalid request: %s has the wrong type".formatted(place(wrong));
            default -> "Invalid request: unreadable JSON";
        };
    }

    private static String place(DatabindException problem) {
        var keys =
                problem.getPath().stream()
                        .map(step ->
                                step.getPropertyName() == null
                                        ? "[" + step.getIndex() + "]"
                                        : step.getPropertyName())
                        .collect(Collectors.joining("."));
        return keys.isEmpty() ? "the document" : keys;
    }
}
