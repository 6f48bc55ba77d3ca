package dev.pileus.starlark.value;

import dev.pileus.starlark.source.Utf8;

/// A Starlark string or bytes value. Both are immutable sequences of bytes, and neither is
/// iterable.
public sealed interface OctetsValue extends IndexableValue permits StringValue, BytesValue {
    /// Returns the bytes as an octet string: a Java string with one `char` per byte (see `Utf8`).
    String octets();

    /// Returns a value of the same type with other content.
    OctetsValue with(String octets);

    /// Returns the content decoded as UTF-8.
    default String text() {
        RunBudget.step(octets().length());
        return Utf8.decode(octets());
    }

    /// Returns the index of the first occurrence of a substring that lies within `from` and `to`,
    /// or -1.
    default int find(String part, int from, int to) {
        for (int i = from; i <= to - part.length(); i++) {
            if (hasAt(part, i)) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the index of the last occurrence of a substring that lies within `from` and `to`, or
    /// -1.
    default int findLast(String part, int from, int to) {
        for (int i = to - part.length(); i >= from; i--) {
            if (hasAt(part, i)) {
                return i;
            }
        }
        return -1;
    }

    /// Returns whether a substring starts at an index, and charges the comparison to the run's step
    /// budget. Searches call it so that each position tried is charged.
    default boolean hasAt(String part, int index) {
        RunBudget.scan(part.length());
        return octets().startsWith(part, index);
    }

    @Override
    default long size() {
        return octets().length();
    }

    @Override
    default Value get(long index) {
        return slice(index, 1, 1);
    }

    @Override
    default Value slice(long start, long step, long count) {
        var part = new StringBuilder((int) count);
        for (long i = 0; i < count; i++) {
            part.append(octets().charAt((int) (start + i * step)));
        }
        return with(part.toString());
    }

    @Override
    default int hash() {
        RunBudget.scan(size());
        return octets().hashCode();
    }
}
