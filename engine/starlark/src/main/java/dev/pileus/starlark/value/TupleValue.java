package dev.pileus.starlark.value;

import java.util.List;

/// A Starlark tuple.
public final class TupleValue extends SequenceValue {
    public TupleValue(List<? extends Value> elements) {
        super(elements);
    }

    public static TupleValue of(Value... elements) {
        return new TupleValue(List.of(elements));
    }

    @Override
    public TupleValue with(List<Value> elements) {
        return new TupleValue(elements);
    }

    @Override
    public String type() {
        return "tuple";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append("(").join(elements).append(size() == 1 ? ",)" : ")");
    }

    @Override
    public int hash() {
        RunBudget.enter();
        try {
            int hash = 1;
            for (var element : elements) {
                RunBudget.step(1);
                hash = 31 * hash + element.hash();
            }
            return hash;
        } finally {
            RunBudget.leave();
        }
    }
}
