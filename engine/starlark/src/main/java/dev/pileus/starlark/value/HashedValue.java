package dev.pileus.starlark.value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A dictionary or a set: hashable keys in the order of their insertion.
public abstract sealed class HashedValue implements SizedValue, IterableValue
        permits DictValue, SetValue {
    private final SequencedMap<Key, Value> table = new LinkedHashMap<>();
    private final Mutability mutability = new Mutability("hash table");

    /// Wraps a value as a Java map key that uses Starlark's equality, in which `1 == 1.0`.
    private record Key(Value value, int hash) {
        Key(Value value) {
            this(value, value.hash());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && ValueComparison.equal(value, key.value);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    HashedValue() {
        RunBudget.allocate(5 * RunBudget.OBJECT);
    }

    public boolean contains(Value key) {
        return table.containsKey(new Key(key));
    }

    /// Removes a key, and returns the value that it had.
    public Optional<Value> remove(Value key) {
        mutability.check("delete from");
        return Optional.ofNullable(table.remove(new Key(key)));
    }

    public Optional<Value> firstKey() {
        return Optional.ofNullable(table.firstEntry()).map(entry -> entry.getKey().value());
    }

    public void clear() {
        mutability.check("clear");
        // Removes the entries one by one: Map.clear takes time proportional to the table's
        // capacity, which is not charged to the run's budget.
        while (!table.isEmpty()) {
            table.pollFirstEntry();
        }
    }

    /// Visits each key with its value. The action must not change this collection.
    public void forEachEntry(BiConsumer<Value, Value> action) {
        RunBudget.step(table.size());
        table.forEach((key, value) -> action.accept(key.value(), value));
    }

    Optional<Value> lookUp(Value key) {
        return Optional.ofNullable(table.get(new Key(key)));
    }

    void store(Value key, Value value) {
        mutability.check("insert into");
        if (table.put(new Key(key), value) == null) {
            RunBudget.allocate(4 * RunBudget.OBJECT);
        }
    }

    @Override
    public long size() {
        return table.size();
    }

    @Override
    public boolean visit(Predicate<Value> visitor) {
        return mutability.visit(table.keySet().stream().map(Key::value).iterator(), visitor);
    }

    @Override
    public List<Value> freezeShallow() {
        mutability.freeze();
        return Stream.concat(table.keySet().stream().map(Key::value), table.values().stream())
                .toList();
    }
}
