package dev.pileus.database;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// A scope in which [Database#read] may miss this member's own writes.
///
/// The leader acknowledges a write before it tells the writer's replica to apply it. If the
/// majority is lost in between, that replica cannot catch up until the majority returns, and every
/// ordinary read on it fails.
public final class StaleReads {
    /// The deadline for waiting, as a [System#nanoTime] value.
    private static final ScopedValue<Long> WAITS_UNTIL = ScopedValue.newInstance();

    private StaleReads() {}

    /// Runs work whose reads wait for this member's writes only for a limited time, and then return
    /// what the replica has.
    ///
    /// @param timeout for all reads of the work together
    public static <T> T after(Duration timeout, Supplier<T> work) {
        return ScopedValue.where(WAITS_UNTIL, System.nanoTime() + timeout.toNanos())
                .call(work::get);
    }

    /// Returns how long a read of the current thread may still wait; empty outside of the scope.
    public static Optional<Duration> remaining() {
        return WAITS_UNTIL.isBound()
                ? Optional.of(Duration.ofNanos(Math.max(0, WAITS_UNTIL.get() - System.nanoTime())))
                : Optional.empty();
    }
}
