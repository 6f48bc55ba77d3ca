package dev.pileus.cloud.wire;

import dev.pileus.cloud.Notice;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Makes a value of any type that the interfaces of a server use.
///
/// @param full whether every text, collection and optional part has content, or none
record SampleValues(boolean full) {
    Object of(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        var plain = (Class<?>) type;
        if (plain == Notice.class) {
            return Notice.warning("some.key", "", "テキスト", 7, 1L << 40).about("srv");
        }
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        return plain.isRecord() ? record(plain) : scalar(plain);
    }

    private Object container(Class<?> raw, Type[] contents) {
        if (raw == Optional.class) {
            return full ? Optional.of(of(contents[0])) : Optional.empty();
        }
        if (raw == Map.class) {
            return full ? Map.of(of(contents[0]), of(contents[1])) : Map.of();
        }
        var elements = full ? List.of(of(contents[0])) : List.of();
        return raw == Set.class ? Set.copyOf(elements) : elements;
    }

    private Object scalar(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String" -> full ? "Some.text" : "";
            case "int", "Integer" -> 3;
            case "long", "Long" -> 1L << 41;
            case "boolean", "Boolean" -> full;
            case "Instant" -> Instant.parse("2026-01-02T03:04:05.123456789Z");
            case "Duration" -> Duration.ofMillis(1500);
            default -> throw new AssertionError("Add a sample of " + type);
        };
    }

    private Object record(Class<?> type) {
        var parts = type.getRecordComponents();
        try {
            return type.getDeclaredConstructor(
                            Arrays.stream(parts)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new))
                    .newInstance(
                            Arrays.stream(parts).map(part -> of(part.getGenericType())).toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot make a sample of " + type, e);
        }
    }
}
