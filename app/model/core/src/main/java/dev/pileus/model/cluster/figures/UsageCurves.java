package dev.pileus.model.cluster.figures;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The geometry of a chart of metrics that share a unit: its scale, and its lines in a unit square
/// whose origin is the oldest time and the value 0.
///
/// @param from the time at the left edge
/// @param to the time at the right edge
/// @param top the value at the upper edge
/// @param lines for each metric, the line segments between gaps; a metric without values is absent
public record UsageCurves(
        Instant from, Instant to, double top, Map<Figure, List<List<Point>>> lines) {
    private static final List<Duration> SPANS =
            List.of(Duration.ofMinutes(2), Duration.ofMinutes(5), UsageSeries.SPAN);

    public UsageCurves {
        lines = Map.copyOf(lines);
    }

    /// A point of a line; both coordinates lie between 0 and 1.
    public record Point(double x, double y) {}

    /// Returns the shortest of the chart's time spans (2, 5 or 15 minutes) that holds all samples,
    /// or else the longest.
    public static Duration span(List<UsageSample> samples, Instant now) {
        var needed =
                samples.isEmpty() ? Duration.ZERO : Duration.between(samples.getFirst().at(), now);
        return SPANS.stream()
                .filter(span -> span.compareTo(needed) >= 0)
                .findFirst()
                .orElse(SPANS.getLast());
    }

    /// Computes the chart's lines from the samples of the time span that ends at `now`.
    ///
    /// @param figures the metrics to draw; at least one
    /// @param samples oldest first
    public static UsageCurves of(
            List<Figure> figures, List<UsageSample> samples, Duration span, Instant now) {
        return of(figures, samples, span, now, UsageSeries.LONGEST_STEP);
    }

    /// Computes the lines with a gap between samples more than `longestStep` apart.
    public static UsageCurves of(
            List<Figure> figures,
            List<UsageSample> samples,
            Duration span,
            Instant now,
            Duration longestStep) {
        var from = now.minus(span);
        var shown = samples.stream().filter(sample -> !sample.at().isBefore(from)).toList();
        double peak =
                shown.stream()
                        .flatMapToDouble(sample ->
                                figures.stream().flatMapToDouble(one -> sample.of(one).stream()))
                        .max()
                        .orElse(0);
        var frame = new UsageCurves(from, now, figures.getFirst().unit().scale(peak), Map.of());
        var lines = new HashMap<Figure, List<List<Point>>>();
        figures.forEach(figure -> lines.put(figure, frame.stretches(figure, shown, longestStep)));
        lines.values().removeIf(List::isEmpty);
        return new UsageCurves(from, now, frame.top(), lines);
    }

    private List<List<Point>> stretches(
            Figure figure, List<UsageSample> samples, Duration longestStep) {
        var stretches = new ArrayList<List<Point>>();
        var continuesUntil = Instant.MIN;
        for (var sample : samples) {
            var value = sample.of(figure);
            if (value.isEmpty()) {
                continuesUntil = Instant.MIN;
                continue;
            }
            if (sample.at().isAfter(continuesUntil)) {
                stretches.add(new ArrayList<>());
            }
            stretches.getLast().add(new Point(x(sample.at()), value.getAsDouble() / top));
            continuesUntil = sample.at().plus(longestStep);
        }
        return stretches.stream().map(List::copyOf).toList();
    }

    private double x(Instant at) {
        double passed = Duration.between(from, at).toMillis();
        return Math.min(1, passed / Duration.between(from, to).toMillis());
    }
}
