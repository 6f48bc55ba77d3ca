package dev.pileus.starlark.library;

import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.BoundArguments;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.DictValue;
import dev.pileus.starlark.value.IndexableValue;
import dev.pileus.starlark.value.IntValue;
import dev.pileus.starlark.value.ListValue;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;

/// Implements `x[i]`, `x[i] = y` and `x[i:j:k]`.
public final class Subscripts {
    private Subscripts() {}

    public static Value get(Value receiver, Value key) {
        return switch (receiver) {
            case DictValue dict ->
                    dict.get(key)
                            .orElseThrow(() ->
                                    StarlarkException.failure(
                                            "key " + ValuePrinter.describe(key) + " not in dict"));
            case IndexableValue sequence -> sequence.get(index(sequence, key));
            default ->
                    throw StarlarkException.failure(
                            "unhandled index operation "
                                    + receiver.type()
                                    + "["
                                    + key.type()
                                    + "]");
        };
    }

    public static void set(Value receiver, Value key, Value value) {
        switch (receiver) {
            case DictValue dict -> dict.put(key, value);
            case ListValue list -> list.set((int) index(list, key), value);
            default ->
                    throw StarlarkException.failure(
                            receiver.type() + " value does not support item assignment");
        }
    }

    /// Returns a slice. An omitted bound or step is `None`.
    public static Value slice(Value receiver, Value start, Value stop, Value stride) {
        if (!(receiver instanceof IndexableValue sequence)) {
            throw StarlarkException.failure("invalid slice operand " + receiver.type());
        }
        long step = stride instanceof NoneValue ? 1 : int32(stride, "invalid slice step: ");
        if (step == 0) {
            throw StarlarkException.failure("zero is not a valid slice step");
        }
        long size = sequence.size();
        // Clamps the slice bounds to 0..size or, for a negative step, to -1..size-1.
        long low = step > 0 ? 0 : -1;
        long high = size + low;
        long from = Math.clamp(bound(start, "start", size, step > 0 ? low : high), low, high);
        long to = Math.clamp(bound(stop, "end", size, step > 0 ? high : low), low, high);
        return sequence.slice(from, step, Math.max(0, Math.ceilDiv(to - from, step)));
    }

    /// Returns the position of an element; a negative index counts from the end.
    static long index(IndexableValue sequence, Value key) {
        long index = int32(key, sequence.type() + " index: ");
        long size = sequence.size();
        if (size == 0) {
            throw StarlarkException.failure(
                    "index " + index + " out of range: empty " + sequence.type());
        }
        if (index < -size || index >= size) {
            throw StarlarkException.failure(
                    sequence.type()
                            + " index "
                            + index
                            + " out of range ["
                            + -size
                            + ":"
                            + (size - 1)
                            + "]");
        }
        return index < 0 ? index + size : index;
    }

    /// The part of a sequence that a method's optional `start` and `end` arguments select.
    record Span(int from, int to) {
        /// Returns the range that a method's optional `start` and `end` arguments select; they are
        /// at the positions `first` and `first + 1`.
        static Span of(BuiltinCall call, BoundArguments arguments, int first, long size) {
            return StarlarkException.prefixing(
                    call.name() + ": ",
                    () -> {
                        int from =
                                Math.clamp(
                                        bound(arguments.get(first), "start", size, 0),
                                        0,
                                        (int) size);
                        int to =
                                Math.clamp(
                                        bound(arguments.get(first + 1), "end", size, size),
                                        from,
                                        (int) size);
                        return new Span(from, to);
                    });
        }
    }

    private static long bound(Value value, String which, long size, long fallback) {
        if (value instanceof NoneValue) {
            return fallback;
        }
        long index = int32(value, "invalid " + which + " index: ");
        return index < 0 ? index + size : index;
    }

    private static int int32(Value value, String errorPrefix) {
        return StarlarkException.prefixing(errorPrefix, () -> IntValue.toInt32(value));
    }
}
