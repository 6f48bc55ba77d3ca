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
    /// The [System#nanoTime] value until which reads in the scope wait for the local replica to
    /// apply this member's own writes.
    private static final ScopedValue<Long> WAITS_UNTIL = ScopedValue.newInstance();

    private StaleReads() {}

    /// Runs `work` and allows its reads to be stale after a timeout. Until then, a read waits for
    /// the local replica to apply this member's writes; afterwards it returns the replica's current
    /// data.
    ///
    /// @param timeout shared by all reads of the work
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
