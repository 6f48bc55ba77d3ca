package dev.pileus.starlark.value;

/// A Starlark set.
public final class SetValue extends HashedValue {
    /// Returns a new set of the elements.
    public static SetValue copyOf(IterableValue elements) {
        var set = new SetValue();
        elements.forEach(set::add);
        return set;
    }

    public void add(Value element) {
        store(element, NoneValue.NONE);
    }

    public SetValue union(IterableValue other) {
        var result = copyOf(this);
        other.forEach(result::add);
        return result;
    }

    /// Returns the intersection of this set and `other`, in the iteration order of `other`.
    public SetValue intersection(IterableValue other) {
        var result = new SetValue();
        other.forEach(element -> {
            if (contains(element)) {
                result.add(element);
            }
        });
        return result;
    }

    public SetValue difference(IterableValue other) {
        var result = copyOf(this);
        other.forEach(result::remove);
        return result;
    }

    public SetValue symmetricDifference(IterableValue other) {
        var result = copyOf(this);
        copyOf(other)
                .forEach(element -> {
                    if (result.remove(element).isEmpty()) {
                        result.add(element);
                    }
                });
        return result;
    }

    public boolean containsAll(IterableValue other) {
        return other.visit(this::contains);
    }

    @Override
    public String type() {
        return "set";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append("set([").join(toList()).append("])");
    }
}
