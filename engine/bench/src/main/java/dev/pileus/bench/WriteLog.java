package dev.pileus.bench;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Records the attempts of concurrent clients to write unique values, and finds lost writes.
/// Thread-safe.
final class WriteLog {
    enum Outcome {
        CONFIRMED,
        CONFLICT,
        /// A failure other than a wrong ETag; the value may have been written all the same.
        ERROR
    }

    /// One `GET` and `PUT`, with its times from [System#nanoTime].
    ///
    /// @param replaced the value that the `GET` returned
    /// @param conditional whether the `PUT` carried the ETag
    record Write(
            String path,
            String replaced,
            String value,
            boolean conditional,
            Outcome outcome,
            long began,
            long ended) {}

    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();

    void add(Write write) {
        writes.add(write);
    }

    /// Keeps the text of a failure, and returns [Outcome#ERROR].
    Outcome error(String text) {
        errors.add(text);
        return Outcome.ERROR;
    }

    Optional<String> firstError() {
        return Optional.ofNullable(errors.peek());
    }

    List<Write> with(Outcome outcome) {
        return writes.stream().filter(write -> write.outcome() == outcome).toList();
    }

    /// Counts the confirmed writes that were overwritten unseen by a write with an ETag: of those
    /// that replace the same value of an object, only one may succeed.
    long lostDespiteEtag() {
        var replaced =
                with(Outcome.CONFIRMED).stream()
                        .filter(Write::conditional)
                        .map(write -> List.of(write.path(), write.replaced()))
                        .toList();
        return replaced.size() - replaced.stream().distinct().count();
    }

    /// Returns whether an object may hold the value in the end: no confirmed write began after the
    /// write of that value had ended. An object without a confirmed write may hold an older one.
    ///
    /// @param value empty if the object has none
    boolean canBeLast(String path, String value) {
        var confirmed =
                with(Outcome.CONFIRMED).stream().filter(one -> one.path().equals(path)).toList();
        return confirmed.isEmpty()
                || writes.stream()
                        .filter(write -> write.path().equals(path) && write.value().equals(value))
                        .filter(write -> write.outcome() != Outcome.CONFLICT)
                        .anyMatch(last ->
                                confirmed.stream().noneMatch(one -> one.began() > last.ended()));
    }
}
