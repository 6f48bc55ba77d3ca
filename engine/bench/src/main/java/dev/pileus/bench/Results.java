package dev.pileus.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// Collects measurements by benchmark and contender, in insertion order.
final class Results {
    /// The unit of a measurement; times are in seconds.
    enum Unit {
        TIME,
        PERCENT,
        MEGABYTES,
        PER_SECOND;

        String text(double value) {
            return switch (this) {
                case TIME ->
                        value < 1
                                ? String.format(Locale.ROOT, "%.0f ms", value * 1000)
                                : String.format(Locale.ROOT, "%.1f s", value);
                case PERCENT -> String.format(Locale.ROOT, "%.2f %%", value);
                case MEGABYTES -> String.format(Locale.ROOT, "%.0f MB", value);
                case PER_SECOND -> String.format(Locale.ROOT, "%.0f/s", value);
            };
        }
    }

    private final Map<String, Unit> units = new HashMap<>();
    private final Map<String, Map<String, List<Double>>> values = new LinkedHashMap<>();
    private final SequencedSet<String> contenders = new LinkedHashSet<>();

    void add(String discipline, String contender, Duration took) {
        add(discipline, contender, Unit.TIME, took.toNanos() / 1e9);
    }

    void add(String discipline, String contender, Unit unit, double value) {
        contenders.add(contender);
        units.put(discipline, unit);
        values.computeIfAbsent(discipline, none -> new LinkedHashMap<>())
                .computeIfAbsent(contender, none -> new ArrayList<>())
                .add(value);
    }

    String text(String discipline, double value) {
        return units.getOrDefault(discipline, Unit.TIME).text(value);
    }

    List<String> disciplines() {
        return List.copyOf(values.keySet());
    }

    List<String> contenders() {
        return List.copyOf(contenders);
    }

    /// Returns a line for each benchmark with the median of one product divided by that of another.
    String ratios(String ours, String theirs) {
        var text = new StringBuilder();
        for (var discipline : disciplines()) {
            var dividend = medianOfProduct(discipline, ours);
            var divisor = medianOfProduct(discipline, theirs).filter(value -> value > 0);
            if (dividend.isPresent() && divisor.isPresent()) {
                text.append(
                                String.format(
                                        Locale.ROOT,
                                        "%s : %s  %.2f  %s",
                                        ours,
                                        theirs,
                                        dividend.get() / divisor.get(),
                                        discipline))
                        .append('\n');
            }
        }
        return text.toString();
    }

    /// Finds the median whether or not the contender's name ends with a version.
    private Optional<Double> medianOfProduct(String discipline, String product) {
        return contenders.stream()
                .filter(contender -> contender.startsWith(product))
                .flatMap(contender -> median(discipline, contender).stream())
                .findFirst();
    }

    /// Returns the median (the upper one of an even count); empty if nothing was measured.
    Optional<Double> median(String discipline, String contender) {
        var taken = values.getOrDefault(discipline, Map.of()).getOrDefault(contender, List.of());
        return taken.isEmpty()
                ? Optional.empty()
                : Optional.of(taken.stream().sorted().toList().get(taken.size() / 2));
    }
}
