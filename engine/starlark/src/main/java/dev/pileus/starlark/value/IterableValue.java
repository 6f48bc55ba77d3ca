package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A value that a `for` loop can traverse.
public interface IterableValue extends Value {
    /// Visits the elements until the visitor returns false. Each element is charged as one step of
    /// the run's budget, and the collection cannot be modified during the visit.
    ///
    /// @return whether the visitor accepted all elements
    boolean visit(Predicate<Value> visitor);

    default void forEach(Consumer<Value> action) {
        visit(element -> {
            action.accept(element);
            return true;
        });
    }

    /// Returns the elements in a new, mutable list.
    default List<Value> toList() {
        return take(Long.MAX_VALUE);
    }

    /// Returns the first elements in a new, mutable list.
    default List<Value> take(long most) {
        var elements = new ArrayList<Value>();
        if (most > 0) {
            visit(element -> {
                RunBudget.reserve((elements.size() + 1L) * RunBudget.OBJECT);
                elements.add(element);
                return elements.size() < most;
            });
        }
        return elements;
    }

    /// Returns the value as an iterable, or fails.
    static IterableValue of(Value value) {
        if (value instanceof IterableValue iterable) {
            return iterable;
        }
        throw StarlarkException.failure(value.type() + " value is not iterable");
    }
}
