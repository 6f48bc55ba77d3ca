package dev.pileus.model.planfile;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.model.change.OmittedIfEmpty;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts requests to and from YAML by their declared types, so that a new request needs no code
/// here. A record is a map of its components; a case of a sealed type is a map with one key, its
/// [JsonTypeName]. Only the permitted subclasses and the types of registered kinds are ever
/// created.
///
/// Does not bind with Jackson, which reports an unknown key after the faults that follow it: a plan
/// of a newer release could be called invalid.
final class RequestMapping {
    private static final Map<Class<?>, Function<YamlNode, Object>> SCALARS =
            Map.of(
                    String.class, YamlNode::text,
                    boolean.class, YamlNode::isTrue,
                    int.class, node -> Math.toIntExact(node.number()),
                    Integer.class, node -> Math.toIntExact(node.number()),
                    long.class, YamlNode::number,
                    Instant.class, node -> Instant.parse(node.text()),
                    Duration.class, node -> Duration.parse(node.text()),
                    Path.class, node -> Path.of(node.text()));

    /// Thrown for a request type, key or constant that this release does not have.
    static final class UnknownNameException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnknownNameException(String name) {
            super(name);
        }
    }

    private RequestMapping() {}

    /// Converts a request or one of its values to maps, lists and scalars for the YAML writer.
    ///
    /// @throws IllegalArgumentException for a type that has no mapping
    static @Nullable Object write(@Nullable Object value, Type type) {
        var raw = raw(type);
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> write(optional.orElse(null), argument(type, 0));
            case Collection<?> items -> {
                var list = new ArrayList<@Nullable Object>();
                items.forEach(item -> list.add(write(item, argument(type, 0))));
                yield list;
            }
            case Map<?, ?> entries -> {
                var map = new TreeMap<String, @Nullable Object>();
                entries.forEach(
                        (key, entry) -> map.put((String) key, write(entry, argument(type, 1))));
                yield map;
            }
            case Enum<?> constant -> name(constant);

            case Record part when isOpen(raw) -> {
                var kind = kinds().filter(one -> typeOf(one, raw).isInstance(part)).findFirst();
                yield Collections.singletonMap(
                        kind.orElseThrow().id(), write(part, part.getClass()));
            }
            case Record part when hasCases(raw) ->
                    Collections.singletonMap(
                            typeName(part.getClass()), write(part, part.getClass()));
            case Record part -> {
                var map = new LinkedHashMap<String, @Nullable Object>();
                for (var component : raw.getRecordComponents()) {
                    var entry = write(valueOf(component, part), component.getGenericType());
                    if (!(component.isAnnotationPresent(OmittedIfEmpty.class)
                            && List.of().equals(entry))) {
                        map.put(key(component), entry);
                    }
                }
                yield map;
            }
            case Boolean _, Number _ -> value;
            default -> {
                scalar(raw);
                yield value.toString();
            }
        };
    }

    /// Converts a YAML node to a value of the given type. A record component that the node lacks is
    /// read as empty, as in a file of an older release.
    ///
    /// @throws UnknownNameException for a name that this release lacks
    /// @throws RuntimeException of another kind if the node does not fit the type
    static Object read(YamlNode node, Type type) {
        var raw = raw(type);
        if (raw == Optional.class) {
            return node.isNull() ? Optional.empty() : Optional.of(read(node, argument(type, 0)));
        }
        if (raw == List.class || raw == Set.class) {
            var items = node.items().stream().map(item -> read(item, argument(type, 0))).toList();
            return raw == Set.class ? Set.copyOf(items) : items;
        }
        if (raw == Map.class) {
            var map = new LinkedHashMap<String, Object>();
            node.entries().forEach((key, entry) -> map.put(key, read(entry, argument(type, 1))));
            return map;
        }
        if (raw.isEnum()) {
            return named(
                    node.text(), Stream.of(raw.getEnumConstants()), one -> name((Enum<?>) one));
        }
        if (isOpen(raw)) {
            var id = String.join(", ", node.entries().keySet());
            return read(node.get(id), typeOf(named(id, kinds(), ResourceKind.Descriptor::id), raw));
        }

        if (hasCases(raw)) {
            var name = String.join(", ", node.entries().keySet());
            return read(node.get(name), named(name, cases(raw), RequestMapping::typeName));
        }
        return raw.isRecord() ? record(node, raw) : scalar(raw).apply(node);
    }

    /// Returns whether a type stands for the subject or the writable part of any registered kind.
    private static boolean isOpen(Class<?> type) {
        return type == Subject.class || type == Record.class;
    }

    private static Stream<ResourceKind.Descriptor<?, ?>> kinds() {
        return ResourceKinds.COLLECTIONS.stream().map(ResourceKind::descriptor);
    }

    private static Class<?> typeOf(ResourceKind.Descriptor<?, ?> kind, Class<?> open) {
        return open == Subject.class ? kind.subject() : kind.writable();
    }

    private static Object record(YamlNode node, Class<?> type) {
        var components = type.getRecordComponents();
        node.entries()
                .keySet()
                .forEach(key -> named(key, Stream.of(components), RequestMapping::key));
        var values = new ArrayList<@Nullable Object>();
        for (var component : components) {
            var entry = node.get(key(component));
            boolean absent =
                    entry.isNull()
                            && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
            values.add(absent ? null : read(entry, component.getGenericType()));
        }
        try {
            var constructor =
                    type.getDeclaredConstructor(
                            Stream.of(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values.toArray());
        } catch (InvocationTargetException refused) {
            throw new IllegalArgumentException(String.valueOf(refused.getCause()), refused);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("A record has its canonical constructor", impossible);
        }
    }

    static @Nullable Object valueOf(RecordComponent component, Object owner) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(owner);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("A record has its accessors", impossible);
        }
    }

    private static <T> T named(String name, Stream<T> candidates, Function<T, String> nameOf) {
        return candidates
                .filter(one -> nameOf.apply(one).equals(name))
                .findFirst()
                .orElseThrow(() -> new UnknownNameException(name));
    }

    private static Function<YamlNode, Object> scalar(Class<?> type) {
        var reader = SCALARS.get(type);
        if (reader == null) {
            throw new IllegalArgumentException(type + " cannot be part of a saved request");
        }
        return reader;
    }

    private static boolean hasCases(Class<?> type) {
        return type.isSealed() || type == PlanRequest.class;
    }

    /// Returns the records that a sealed type permits, directly or not, or the registered requests.
    static Stream<Class<?>> cases(Class<?> type) {
        if (type == PlanRequest.class) {
            return RequestKinds.ALL.stream().flatMap(RequestMapping::cases);
        }
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(RequestMapping::cases)
                : Stream.of(type);
    }

    static String nameOf(PlanRequest request) {
        return typeName(request.getClass());
    }

    /// Returns the name that a case declares for plan files, such as `member.evacuate`.
    static String typeName(Class<?> type) {
        var name = type.getAnnotation(JsonTypeName.class);
        return Objects.requireNonNull(name, () -> type + " lacks @JsonTypeName").value();
    }

    static String key(RecordComponent component) {
        return component.getName().replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }
}
