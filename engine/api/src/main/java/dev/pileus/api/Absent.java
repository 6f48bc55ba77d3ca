package dev.pileus.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Substitutes empty values for those that a server omits or sends as `null`. Real servers do both:
/// `roles`, `groups`, `config`, `used_by` and whole lists have been seen as `null`.
final class Absent {
    private Absent() {}

    static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    static <T> List<T> list(@Nullable List<? extends @Nullable T> values) {
        if (values == null) {
            return List.of();
        }
        var present = new ArrayList<T>(values.size());
        for (T value : values) {
            if (value != null) {
                present.add(value);
            }
        }
        return Collections.unmodifiableList(present);
    }

    /// Returns an immutable copy without null values, in the server's key order.
    static <V> Map<String, V> map(@Nullable Map<String, ? extends @Nullable V> values) {
        if (values == null || values.isEmpty()) {
            return Map.of();
        }
        if (values.size() <= CompactMap.MAX_SIZE) {
            return CompactMap.of(values);
        }
        var present = new LinkedHashMap<String, V>();
        values.forEach((key, value) -> {
            if (value != null) {
                present.put(key, value);
            }
        });
        return Collections.unmodifiableMap(present);
    }

    /// Copies a map of maps, such as devices, dropping null values on both levels.
    static Map<String, Map<String, String>> maps(
            @Nullable Map<String, ? extends @Nullable Map<String, String>> values) {
        if (values == null) {
            return Map.of();
        }
        var copies = new LinkedHashMap<String, Map<String, String>>();
        values.forEach((name, value) -> {
            if (value != null) {
                copies.put(name, map(value));
            }
        });
        return map(copies);
    }
}
