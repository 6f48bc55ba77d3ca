package dev.pileus.starlark.value;

import dev.pileus.starlark.source.Utf8;

/// A Starlark string. The constructor charges no memory to the run's budget, and is meant for the
/// literals of a program.
public record StringValue(String octets) implements OctetsValue {
    public static StringValue of(String text) {
        return ofOctets(Utf8.encode(text));
    }

    public static StringValue ofOctets(String octets) {
        RunBudget.allocate((long) RunBudget.OBJECT + octets.length());
        return new StringValue(octets);
    }

    @Override
    public StringValue with(String octets) {
        return ofOctets(octets);
    }

    /// Returns the bytes from `from` to before `to`.
    public StringValue substring(int from, int to) {
        return ofOctets(octets.substring(from, to));
    }

    @Override
    public String type() {
        return "string";
    }

    @Override
    public void print(ValuePrinter out) {
        out.quote(octets);
    }
}
