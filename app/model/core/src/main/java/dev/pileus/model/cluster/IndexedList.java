package dev.pileus.model.cluster;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An immutable list whose elements can be found by key in constant time. The index is built at the
/// first lookup. Thread-safe.
final class IndexedList<E> extends AbstractList<E> implements RandomAccess {
    private final List<E> elements;
    private final Function<E, ?> key;
    private volatile @Nullable Map<Object, E> index;

    private IndexedList(List<E> elements, Function<E, ?> key) {
        this.elements = List.copyOf(elements);
        this.key = key;
    }

    /// Returns the list itself if it is indexed by the same function, otherwise an indexed copy.
    static <E> IndexedList<E> of(List<E> elements, Function<E, ?> key) {
        return elements instanceof IndexedList<E> indexed && indexed.key.equals(key)
                ? indexed
                : new IndexedList<>(elements, key);
    }

    /// Returns the first element with the given key.
    Optional<E> find(Object wanted) {
        var known = index;
        if (known == null) {
            known = HashMap.newHashMap(elements.size());
            for (var element : elements) {
                known.putIfAbsent(key.apply(element), element);
            }
            index = known;
        }
        return Optional.ofNullable(known.get(wanted));
    }

    @Override
    public E get(int position) {
        return elements.get(position);
    }

    @Override
    public int size() {
        return elements.size();
    }
}
