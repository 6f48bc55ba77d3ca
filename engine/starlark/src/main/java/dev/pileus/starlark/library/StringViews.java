package dev.pileus.starlark.library;

import dev.pileus.starlark.source.Utf8;
import dev.pileus.starlark.value.BytesValue;
import dev.pileus.starlark.value.IndexableValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.IterableValue;
import dev.pileus.starlark.value.OctetsValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.StringValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.function.Predicate;

/// The iterable views of strings and bytes.
final class StringViews {
    static final MethodTable<BytesValue> BYTES_METHODS =
            new MethodTable<>(BytesValue.class)
                    .plain("elems", bytes -> new Elements(bytes, "elems", true));

    private StringViews() {}

    /// The result of `elems()` or `elem_ords()`: the bytes of a string or bytes value, as numbers
    /// or as strings of length 1.
    record Elements(OctetsValue source, String method, boolean numbers)
            implements IndexableValue, IterableValue {
        @Override
        public long size() {
            return source.size();
        }

        @Override
        public Value get(long index) {
            return numbers ? IntValue.of(source.octets().charAt((int) index)) : source.get(index);
        }

        @Override
        public boolean visit(Predicate<Value> visitor) {
            for (long i = 0; i < size(); i++) {
                RunBudget.step(1);
                if (!visitor.test(get(i))) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean truth() {
            return true;
        }

        @Override
        public String type() {
            return source.type() + ".elems";
        }

        @Override
        public void print(ValuePrinter out) {
            out.repr(source).append("." + method + "()");
        }
    }

    /// The code points of a string, as numbers or as strings.
    record CodePoints(StringValue source, boolean numbers) implements IterableValue {
        @Override
        public boolean visit(Predicate<Value> visitor) {
            var octets = source.octets();
            for (int i = 0; i < octets.length(); i += Utf8.widthAt(octets, i)) {
                RunBudget.step(1);
                int codePoint = Utf8.codePointAt(octets, i);
                if (!visitor.test(
                        numbers
                                ? IntValue.of(codePoint)
                                : StringValue.ofOctets(Utf8.encode(codePoint)))) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public String type() {
            return "string.codepoints";
        }

        @Override
        public void print(ValuePrinter out) {
            out.repr(source).append(numbers ? ".codepoint_ords()" : ".codepoints()");
        }
    }
}
