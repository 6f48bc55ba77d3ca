package dev.pileus.model.figures;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedCollection;

/// What an instance used at one moment. Rates are means since the reading before.
///
/// @param values lacks the figures that are unknown
public record UsageSample(Instant at, Map<Figure, Double> values) {
    public UsageSample {
        values = Map.copyOf(values);
    }

    /// Returns a figure; empty if it is unknown.
    public OptionalDouble of(Figure figure) {
        var value = values.get(figure);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /// Returns the last of some samples, unless it is too old to describe `now`.
    public static Optional<UsageSample> current(
            SequencedCollection<UsageSample> samples, Instant now) {
        return samples.isEmpty()
                        || samples.getLast().at().isBefore(now.minus(UsageSeries.LONGEST_STEP))
                ? Optional.empty()
                : Optional.of(samples.getLast());
    }
}
