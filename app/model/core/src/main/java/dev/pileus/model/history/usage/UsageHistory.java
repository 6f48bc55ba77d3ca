package dev.pileus.model.history.usage;

import dev.pileus.api.Instance;
import dev.pileus.base.Sizes;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageCurves;
import dev.pileus.model.cluster.figures.UsageSample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/// The samples of an instance or member in the time span that ends at `to`.
///
/// @param samples oldest first
/// @param longestStep samples that lie further apart have a gap between them
public record UsageHistory(
        List<UsageSample> samples, Duration span, Duration longestStep, Instant to) {
    /// Returns the history of the console's own readings.
    public static UsageHistory recent(List<UsageSample> samples, Instant now) {
        return new UsageHistory(
                samples, UsageCurves.span(samples, now), Duration.ofMinutes(1), now);
    }

    /// Returns other samples on the same time axis.
    public UsageHistory with(List<UsageSample> others) {
        return new UsageHistory(others, span, longestStep, to);
    }

    /// Returns this history with a gap at each mark, since a stopped instance is not read at all.
    public UsageHistory interrupted(List<UsageMark> marks) {
        var gaps = marks.stream().map(mark -> new UsageSample(mark.at(), Map.of()));
        return with(
                Stream.concat(samples.stream(), gaps)
                        .sorted(Comparator.comparing(UsageSample::at))
                        .toList());
    }

    public UsageCurves curves(List<Figure> figures) {
        return UsageCurves.of(figures, samples, span, to, longestStep);
    }

    /// A time in which no reading was attempted.
    public record Pause(Instant from, Instant to) {}

    /// Returns the gaps between two successful readings, as far as they lie in the span. A gap
    /// beside a failed reading or a mark may be an outage, and is left out.
    public List<Pause> pauses() {
        var start = to.minus(span);
        var pauses = new ArrayList<Pause>();
        for (int index = 1; index < samples.size(); index++) {
            var before = samples.get(index - 1);
            var after = samples.get(index);
            boolean read = !before.values().isEmpty() && !after.values().isEmpty();
            if (read
                    && after.at().isAfter(start)
                    && after.at().isAfter(before.at().plus(longestStep))) {
                pauses.add(
                        new Pause(before.at().isBefore(start) ? start : before.at(), after.at()));
            }
        }
        return pauses;
    }

    /// Returns the sample nearest to a time; empty if none is within half the longest step.
    public Optional<UsageSample> nearest(Instant at) {
        Function<UsageSample, Duration> distance =
                sample -> Duration.between(sample.at(), at).abs();
        return samples.stream()
                .filter(sample -> !sample.at().isBefore(to.minus(span)))
                .min(Comparator.comparing(distance))
                .filter(sample -> distance.apply(sample).compareTo(longestStep.dividedBy(2)) <= 0);
    }

    /// Returns the newest value; empty if the history ends in a gap.
    public OptionalDouble current(Figure figure) {
        return samples.isEmpty() || samples.getLast().at().isBefore(to.minus(longestStep))
                ? OptionalDouble.empty()
                : samples.getLast().of(figure);
    }

    /// Returns the processors and memory of a member, or an instance's limits on them, as far as
    /// these are known amounts.
    public static Map<Figure, Double> capacity(ClusterImage image, Subject subject) {
        var limits = new HashMap<Figure, Double>();
        for (Instance instance : image.instancesOf(subject)) {
            if (instance.setting("limits.cpu").matches("\\d+")) {
                limits.put(Figure.CPU, Double.valueOf(instance.setting("limits.cpu")));
            }
            Sizes.parse(instance.setting("limits.memory"))
                    .ifPresent(bytes -> limits.put(Figure.MEMORY, (double) bytes));
        }
        if (subject instanceof Entity.Member(var name)) {
            image.member(name)
                    .flatMap(MemberImage::load)
                    .ifPresent(load -> {
                        limits.put(Figure.CPU, (double) load.processors());
                        limits.put(Figure.MEMORY, (double) load.memoryTotal());
                    });
        }
        limits.values().removeIf(limit -> limit <= 0);
        return limits;
    }
}
