package dev.pileus.model.definitions.warnings;

import dev.pileus.api.Warning;
import dev.pileus.model.text.NaturalOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Warnings that say the same, usually one from each member.
///
/// @param warnings at least one, ordered by member
public record WarningGroup(List<Warning> warnings) {
    private static final List<String> STATUSES = List.of("new", "acknowledged", "resolved");
    private static final List<String> SEVERITIES = List.of("high", "moderate", "low");

    /// Puts unknown states and severities first, since they may be urgent.
    private static final Comparator<Warning> URGENCY =
            Comparator.<Warning>comparingInt(one -> STATUSES.indexOf(one.status()))
                    .thenComparingInt(one -> SEVERITIES.indexOf(one.severity()))
                    .thenComparing(Warning::type)
                    .thenComparing(Warning::location, NaturalOrder.IGNORING_CASE)
                    .thenComparing(Warning::uuid);

    public WarningGroup {
        warnings = List.copyOf(warnings);
    }

    /// Groups warnings: new ones first, then by severity and type.
    public static List<WarningGroup> of(List<Warning> all) {
        return all.stream()
                .sorted(URGENCY)
                .collect(
                        Collectors.groupingBy(
                                WarningGroup::key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(WarningGroup::new)
                .toList();
    }

    private static List<String> key(Warning one) {
        return List.of(one.status(), one.severity(), one.type(), one.project(), one.lastMessage());
    }

    /// Returns a warning with the type, state, severity, project and message of them all.
    public Warning first() {
        return warnings.getFirst();
    }

    /// Returns one group for each warning.
    public List<WarningGroup> split() {
        return warnings.stream().map(one -> new WarningGroup(List.of(one))).toList();
    }

    public List<String> locations() {
        return warnings.stream().map(Warning::location).distinct().toList();
    }

    /// Returns how often the warnings were raised in all.
    public int count() {
        return warnings.stream().mapToInt(Warning::count).sum();
    }

    public Instant firstSeenAt() {
        return warnings.stream().map(Warning::firstSeenAt).min(Instant::compareTo).orElseThrow();
    }

    public Instant lastSeenAt() {
        return warnings.stream().map(Warning::lastSeenAt).max(Instant::compareTo).orElseThrow();
    }

    public boolean isNew() {
        return first().status().equals("new");
    }

    /// Returns whether the warnings are new and of more than low severity.
    public boolean needsAttention() {
        return isNew() && !first().severity().equals("low");
    }
}
