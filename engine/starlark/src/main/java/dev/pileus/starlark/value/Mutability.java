package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.util.Iterator;
import java.util.function.Predicate;

/// Refuses changes to a collection that is frozen or being iterated.
final class Mutability {
    private final String noun;
    private boolean frozen;
    private int iterations;

    /// Creates the guard of a collection that is still mutable.
    ///
    /// @param noun names the collection in error messages
    Mutability(String noun) {
        this.noun = noun;
    }

    void freeze() {
        frozen = true;
    }

    /// Fails unless the collection may change.
    ///
    /// @param verb the change, such as `append to`
    void check(String verb) {
        if (frozen) {
            throw StarlarkException.failure("cannot " + verb + " frozen " + noun);
        }
        if (iterations > 0) {
            throw StarlarkException.failure("cannot " + verb + " " + noun + " during iteration");
        }
    }

    /// Visits a collection's elements for [IterableValue#visit], and refuses changes to the
    /// collection meanwhile.
    boolean visit(Iterator<Value> elements, Predicate<Value> visitor) {
        iterations++;
        try {
            while (elements.hasNext()) {
                RunBudget.step(1);
                if (!visitor.test(elements.next())) {
                    return false;
                }
            }
            return true;
        } finally {
            iterations--;
        }
    }
}
