package dev.pileus.api.yaml;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.api.Json;
import dev.pileus.api.yaml.YamlException.Fault;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;

/// Converts YAML nodes to Java records. The type of a record component decides how its scalar is
/// read.
///
/// Checks keys and values here, and lets Jackson only create the record. Jackson would report an
/// unknown key after the faults that follow it, and tracing its errors to lines takes more code.
final class RecordBinding {
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private RecordBinding() {}

    static <T extends Record> T bind(YamlNode node, Class<T> type) {
        if (node.isNull()) {
            throw new YamlException(Fault.EMPTY, 0);
        }
        try {
            return Json.mapper().convertValue(components(node, type), type);
        } catch (JacksonException refused) {
            var fault = node.fault(Fault.SYNTAX);
            fault.initCause(refused);
            throw fault;
        }
    }

    private static Object value(YamlNode node, JavaType type) {
        var raw = type.getRawClass();
        if (raw.isRecord()) {
            return components(node, raw);
        }
        if (type.isMapLikeType()) {
            var map = new LinkedHashMap<String, Object>();
            node.entries()
                    .forEach((key, entry) -> map.put(key, value(entry, type.getContentType())));
            return map;
        }
        if (type.isCollectionLikeType()) {
            return node.items().stream().map(item -> value(item, type.getContentType())).toList();
        }
        if (raw == boolean.class || raw == Boolean.class) {
            return node.isTrue();
        }
        if (raw == long.class || raw == Long.class) {
            return node.number();
        }
        if (raw == int.class || raw == Integer.class) {
            if (node.number() != (int) node.number()) {
                throw node.fault(Fault.NUMBER_EXPECTED);
            }
            return node.number();
        }
        return raw == Instant.class ? time(node).toString() : node.text();
    }

    private static Map<String, Object> components(YamlNode node, Class<?> type) {
        var types = new HashMap<String, JavaType>();
        for (var component : type.getRecordComponents()) {
            types.put(key(component), Json.mapper().constructType(component.getGenericType()));
        }
        var values = new LinkedHashMap<String, Object>();
        node.entries()
                .forEach((key, entry) -> {
                    var wanted = types.get(key);
                    if (wanted == null) {
                        throw entry.fault(Fault.UNKNOWN_KEY);
                    }
                    if (!entry.isNull()) {
                        values.put(key, value(entry, wanted));
                    }
                });
        return values;
    }

    private static String key(RecordComponent component) {
        var renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return renamed != null && !renamed.value().isEmpty()
                ? renamed.value()
                : CAPITAL.matcher(component.getName()).replaceAll("_$0").toLowerCase(Locale.ROOT);
    }

    /// Reads an RFC 3339 time. As in the stock clients, a time without a zone is UTC, and a date
    /// alone is its midnight.
    private static Instant time(YamlNode node) {
        var text = node.isScalar() ? node.text().toUpperCase(Locale.ROOT).replace(' ', 'T') : "";
        try {
            var time =
                    text.contains("T")
                            ? OffsetDateTime.parse(text.matches(".*T[0-9:.]+") ? text + "Z" : text)
                                    .toInstant()
                            : LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            if (Json.isWritable(time)) {
                return time;
            }
        } catch (DateTimeException e) {
            // Falls through to the error below, which says that a time is expected.
        }
        throw node.fault(Fault.TIME_EXPECTED);
    }
}
