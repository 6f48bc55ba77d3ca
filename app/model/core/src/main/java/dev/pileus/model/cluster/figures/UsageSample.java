package dev.pileus.model.cluster.figures;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedCollection;

/// An instance's resource usage at one moment. Rates are averages since the previous reading.
///
/// @param values lacks the metrics that are unknown
public record UsageSample(Instant at, Map<Figure, Double> values) {
    public UsageSample {
        values = Map.copyOf(values);
    }

    /// Returns the value of a metric in this sample; empty if it is unknown.
    public OptionalDouble of(Figure figure) {
        var value = values.get(figure);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /// Returns the newest of the samples, unless it is more than a minute older than `now`.
    public static Optional<UsageSample> current(
            SequencedCollection<UsageSample> samples, Instant now) {
        return samples.isEmpty()
                        || samples.getLast().at().isBefore(now.minus(UsageSeries.LONGEST_STEP))
                ? Optional.empty()
                : Optional.of(samples.getLast());
    }
}
