package dev.pileus.base;

import java.time.Duration;

/// A deadline on the monotonic clock, as a `System.nanoTime` value.
public record Deadline(long nanos) {
    /// Returns a deadline that is a century away.
    public static Deadline never() {
        return in(Duration.ofDays(36_500));
    }

    public static Deadline in(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos());
    }

    public Deadline orLater(Deadline other) {
        return nanos - other.nanos >= 0 ? this : other;
    }

    public Duration left() {
        var left = nanos - System.nanoTime();
        return left <= 0 ? Duration.ZERO : Duration.ofNanos(left);
    }

    public boolean passed() {
        return nanos - System.nanoTime() <= 0;
    }

    /// Returns the time left until the deadline, capped at the given limit.
    public Duration atMost(Duration limit) {
        var left = left();
        return left.compareTo(limit) < 0 ? left : limit;
    }
}
