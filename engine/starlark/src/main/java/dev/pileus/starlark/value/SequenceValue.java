package dev.pileus.starlark.value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/// A Starlark list or tuple.
public abstract sealed class SequenceValue implements IndexableValue, IterableValue
        permits ListValue, TupleValue {
    final List<Value> elements;
    final Mutability mutability = new Mutability("list");

    SequenceValue(List<? extends Value> elements) {
        RunBudget.allocate((3L + elements.size()) * RunBudget.OBJECT);
        this.elements = new ArrayList<>(elements);
    }

    /// Returns a value of the same type with other elements.
    public abstract SequenceValue with(List<Value> elements);

    /// Returns a read-only view of the elements.
    public List<Value> elements() {
        return Collections.unmodifiableList(elements);
    }

    @Override
    public long size() {
        return elements.size();
    }

    @Override
    public Value get(long index) {
        return elements.get((int) index);
    }

    @Override
    public Value slice(long start, long step, long count) {
        var part = new ArrayList<Value>();
        for (long i = 0; i < count; i++) {
            part.add(get(start + i * step));
        }
        return with(part);
    }

    @Override
    public boolean visit(Predicate<Value> visitor) {
        return mutability.visit(elements.iterator(), visitor);
    }

    @Override
    public List<Value> freezeShallow() {
        mutability.freeze();
        return elements();
    }
}
