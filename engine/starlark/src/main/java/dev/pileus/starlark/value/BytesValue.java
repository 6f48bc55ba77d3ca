package dev.pileus.starlark.value;

/// A Starlark bytes value. The constructor charges no memory to the run's budget, and is meant for
/// the literals of a program.
public record BytesValue(String octets) implements OctetsValue {
    public static BytesValue ofOctets(String octets) {
        RunBudget.allocate((long) RunBudget.OBJECT + octets.length());
        return new BytesValue(octets);
    }

    @Override
    public BytesValue with(String octets) {
        return ofOctets(octets);
    }

    @Override
    public String type() {
        return "bytes";
    }

    @Override
    public void print(ValuePrinter out) {
        out.append("b").quote(octets);
    }
}
