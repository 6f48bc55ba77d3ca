package dev.pileus.database;

import dev.pileus.base.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// A scope in which [Database#read] may miss this member's own writes.
///
/// The leader acknowledges a write before it tells the writer's replica to apply it. If the
/// majority is lost in between, that replica cannot catch up until the majority returns, and every
/// ordinary read on it fails.
public final class StaleReads {
    /// The deadline until which reads in the scope wait for the local replica to apply this
    /// member's own writes.
    private static final ScopedValue<Deadline> WAITS_UNTIL = ScopedValue.newInstance();

    private StaleReads() {}

    /// Runs `work` and allows its reads to be stale after a timeout. Until then, a read waits for
    /// the local replica to apply this member's writes; afterwards it returns the replica's current
    /// data.
    ///
    /// @param timeout shared by all reads of the work
    public static <T> T after(Duration timeout, Supplier<T> work) {
        return ScopedValue.where(WAITS_UNTIL, Deadline.in(timeout)).call(work::get);
    }

    /// Returns how long a read of the current thread may still wait; empty outside of the scope.
    public static Optional<Duration> remaining() {
        return WAITS_UNTIL.isBound() ? Optional.of(WAITS_UNTIL.get().left()) : Optional.empty();
    }
}
