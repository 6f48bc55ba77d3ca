package dev.pileus.api;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// An immutable, ordered map that needs a quarter of the memory of a `LinkedHashMap`: a console
/// keeps several for each of 20,000 instances. Lookup is a linear search.
final class CompactMap<V> extends AbstractMap<String, V> {
    /// Maximum number of keys; beyond it the linear search is too slow.
    static final int MAX_SIZE = 50;

    /// Recent arrays of keys by their hash. Most instances have the same keys, and share one array.
    private static final AtomicReferenceArray<String[]> RECENT_KEYS =
            new AtomicReferenceArray<>(256);

    private final String[] keys;
    private final Object[] values;

    private CompactMap(String[] keys, Object[] values) {
        this.keys = keys;
        this.values = values;
    }

    /// Returns a compact copy of a map, without the entries whose value is null.
    static <V> Map<String, V> of(Map<String, ? extends @Nullable V> source) {
        var keys = new String[source.size()];
        var values = new Object[source.size()];
        int size = 0;
        for (var entry : source.entrySet()) {
            var value = entry.getValue();
            if (value != null) {
                keys[size] = entry.getKey();
                values[size++] = value;
            }
        }
        return size == keys.length
                ? new CompactMap<>(shared(keys), values)
                : new CompactMap<>(Arrays.copyOf(keys, size), Arrays.copyOf(values, size));
    }

    private static String[] shared(String[] keys) {
        int slot = Math.floorMod(Arrays.hashCode(keys), RECENT_KEYS.length());
        var recent = RECENT_KEYS.get(slot);
        if (Arrays.equals(recent, keys)) {
            return recent;
        }
        RECENT_KEYS.set(slot, keys);
        return keys;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        for (int at = 0; at < keys.length; at++) {
            if (keys[at].equals(key)) {
                return value(at);
            }
        }
        return null;
    }

    @SuppressWarnings("unchecked")
    private V value(int at) {
        return (V) values[at];
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new Entries();
    }

    /// Compares the arrays first, a fast path since servers send the same keys in the same order.
    @Override
    public boolean equals(@Nullable Object other) {
        return (other instanceof CompactMap<?> map
                        && Arrays.equals(keys, map.keys)
                        && Arrays.equals(values, map.values))
                || super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    private final class Entries extends AbstractSet<Entry<String, V>> {
        @Override
        public int size() {
            return CompactMap.this.size();
        }

        @Override
        public Iterator<Entry<String, V>> iterator() {
            return new Iterator<>() {
                private int at;

                @Override
                public boolean hasNext() {
                    return at < keys.length;
                }

                @Override
                public Entry<String, V> next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException();
                    }
                    var entry = Map.entry(keys[at], value(at));
                    at++;
                    return entry;
                }
            };
        }
    }
}
