package dev.pileus.desktop.map;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;

/// An unmodifiable list that is computed when it is first read. Not thread-safe.
final class LazyList<T> extends AbstractList<T> {
    private Supplier<List<T>> elements;

    LazyList(Supplier<List<T>> source) {
        elements = () -> keep(source.get());
    }

    private List<T> keep(List<T> computed) {
        elements = () -> computed;
        return computed;
    }

    @Override
    public T get(int index) {
        return elements.get().get(index);
    }

    @Override
    public int size() {
        return elements.get().size();
    }
}
