package dev.pileus.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps a value that is costly to read for a limited time. Overlapping calls share one read.
/// Thread-safe. Commons IO has no such class, and it does not justify adding Guava.
public final class ExpiringValue<T> {

    private final InstantSource clock;
    private final Duration maxAge;
    private @Nullable T value;
    private Instant readAt = Instant.EPOCH;

    public ExpiringValue(InstantSource clock, Duration maxAge) {
        this.clock = clock;
        this.maxAge = maxAge;
    }

    /// Returns the kept value, or reads it again if it is too old or the clock was set back. A read
    /// that throws is not kept.
    public synchronized T get(Supplier<T> read) {
        var age = Duration.between(readAt, clock.instant());
        if (value == null || age.isNegative() || age.compareTo(maxAge) > 0) {
            value = read.get();
            readAt = clock.instant();
        }
        return value;
    }
}
