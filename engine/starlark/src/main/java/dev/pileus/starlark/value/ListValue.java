package dev.pileus.starlark.value;

import java.util.List;

/// A Starlark list.
public final class ListValue extends SequenceValue {
    public ListValue(List<? extends Value> elements) {
        super(elements);
    }

    @Override
    public ListValue with(List<Value> elements) {
        return new ListValue(elements);
    }

    public void append(Value element) {
        mutability.check("append to");
        RunBudget.allocate(RunBudget.OBJECT);
        elements.add(element);
    }

    /// Appends the elements of an iterable, which may be this list.
    ///
    /// @param verb names the operation if the list refuses it
    public void extend(IterableValue more, String verb) {
        mutability.check(verb);
        more.toList().forEach(this::append);
    }

    public void insert(int index, Value element) {
        mutability.check("insert into");
        RunBudget.allocate(RunBudget.OBJECT);
        RunBudget.scan(size() - index);
        elements.add(index, element);
    }

    public void set(int index, Value element) {
        mutability.check("assign to element of");
        elements.set(index, element);
    }

    /// Removes and returns an element.
    ///
    /// @param verb names the operation if the list refuses it
    public Value remove(int index, String verb) {
        mutability.check(verb);
        RunBudget.scan(size() - index);
        return elements.remove(index);
    }

    public void clear() {
        mutability.check("clear");
        elements.clear();
    }

    @Override
    public String type() {
        return "list";
    }

    @Override
    public void print(ValuePrinter out) {
        out.container(this, "[", "]", () -> out.join(elements));
    }
}
