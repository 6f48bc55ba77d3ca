package dev.pileus.api;

import java.time.Instant;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ext.javatime.deser.InstantDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// The shared JSON mapper of the REST API. Uses snake case, writes only record components, ignores
/// unknown keys and reads a `null` number as 0. Rejects timestamps outside the years 1 to 9999,
/// which the stock clients cannot parse. Immutable and thread-safe.
public final class Json {
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

    private static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .enable(DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT)
                    .addModule(new SimpleModule().addDeserializer(Instant.class, new Moments()))
                    .build();

    private Json() {}

    private static final class Moments extends ValueDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser parser, DeserializationContext context) {
            var text = parser.getString();
            var moment =
                    UtcTimestamp.parse(text)
                            .orElseGet(
                                    () -> InstantDeserializer.INSTANT.deserialize(parser, context));
            if (moment != null && !isWritable(moment)) {
                throw context.weirdStringException(text, Instant.class, "no year from 1 to 9999");
            }
            return moment;
        }
    }

    /// Returns whether a timestamp lies within the years 1 to 9999, which the stock clients can
    /// parse.
    public static boolean isWritable(Instant moment) {
        return !moment.isBefore(FIRST) && moment.isBefore(END);
    }

    public static JsonMapper mapper() {
        return MAPPER;
    }
}
