package dev.pileus.model.history.usage;

import java.time.Duration;

/// A time span that is read from Prometheus, with the distance between its points.
public enum UsageRange {
    HOUR(Duration.ofHours(1), Duration.ofSeconds(15)),
    DAY(Duration.ofDays(1), Duration.ofMinutes(5)),
    WEEK(Duration.ofDays(7), Duration.ofMinutes(30)),
    MONTH(Duration.ofDays(30), Duration.ofHours(2)),
    YEAR(Duration.ofDays(365), Duration.ofDays(1));

    final Duration span;
    final Duration step;

    UsageRange(Duration span, Duration step) {
        this.span = span;
        this.step = step;
    }

    /// Returns how long an answer is shown before Prometheus is asked again.
    public Duration refresh() {
        return step.compareTo(DAY.step) < 0 ? step : DAY.step;
    }
}
