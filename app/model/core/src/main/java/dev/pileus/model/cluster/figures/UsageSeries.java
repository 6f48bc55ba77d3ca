package dev.pileus.model.cluster.figures;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The recent samples of one instance. Turns counters into rates. Not thread-safe.
final class UsageSeries {
    /// How far back samples are kept.
    static final Duration SPAN = Duration.ofMinutes(15);

    /// The longest interval between two readings over which a rate is computed; an average over a
    /// longer time would hide when the instance was busy.
    static final Duration LONGEST_STEP = Duration.ofMinutes(1);

    /// The shortest interval between two samples; over a shorter time, the latency of the responses
    /// would distort a rate.
    private static final Duration SHORTEST_STEP = Duration.ofSeconds(1);

    private final Deque<UsageSample> samples = new ArrayDeque<>();
    private Map<Figure, Double> counted = Map.of();
    private long countedRun;

    /// Adds a reading as a sample. A rate is omitted if its counter has decreased or the instance
    /// has restarted since the previous reading.
    ///
    /// @param run changes when the instance restarts, e.g. its pid
    /// @param gauges values that are stored unchanged
    /// @param counters totals since the start of the instance
    void add(Instant at, long run, Map<Figure, Double> gauges, Map<Figure, Double> counters) {
        var step =
                samples.isEmpty()
                        ? Duration.ofDays(1)
                        : Duration.between(samples.getLast().at(), at);
        if (step.isNegative()) { // the clock was set back
            samples.clear();
        } else if (step.compareTo(SHORTEST_STEP) < 0) {
            return;
        }
        var values = new EnumMap<Figure, Double>(Figure.class);
        values.putAll(gauges);
        if (run == countedRun && step.isPositive() && step.compareTo(LONGEST_STEP) <= 0) {
            counters.forEach((figure, total) -> {
                var before = counted.get(figure);
                if (before != null && total >= before) {
                    values.put(figure, (total - before) * 1000 / step.toMillis());
                }
            });
        }
        counted = Map.copyOf(counters);
        countedRun = run;
        samples.addLast(new UsageSample(at, values));
        while (samples.getFirst().at().isBefore(at.minus(SPAN))) {
            samples.removeFirst();
        }
    }

    /// Returns the samples, oldest first.
    List<UsageSample> samples() {
        return List.copyOf(samples);
    }

    /// Returns the newest sample, unless it is more than a minute older than `now`.
    Optional<UsageSample> current(Instant now) {
        return UsageSample.current(samples, now);
    }
}
