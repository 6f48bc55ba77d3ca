package dev.pileus.model.compare;

import dev.pileus.model.text.Phrase;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One trait across the members.
///
/// @param values by member, in the members' order; a member with an unknown value is absent
/// @param deviating the members at fault or with pending work, or else those outside the majority
/// @param follows whole sentences; an empty text if the row is equal
public record ComparisonRow(
        Trait trait,
        Weight weight,
        Map<String, String> values,
        List<String> deviating,
        Phrase follows) {
    private static final int NAMED_VALUES = 2;

    /// How much attention a row deserves, the most first.
    public enum Weight {
        /// The difference harms instances, now or when they move.
        MATTERS,
        /// The difference may be intended or passing, or updates or a reboot are pending.
        SHOWN,
        EQUAL
    }

    public ComparisonRow {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        deviating = List.copyOf(deviating);
    }

    /// Returns whether two members have different values. Pending work is also shown if they do
    /// not.
    public boolean differs() {
        return values.values().stream().distinct().limit(2).count() > 1;
    }

    /// Returns the value of some members; if they have several, the first few.
    public Phrase text(List<String> members) {
        var texts =
                members.stream()
                        .map(member -> Optional.ofNullable(values.get(member)))
                        .distinct()
                        .map(value -> value.map(trait::text).orElse(Phrase.of("compare.unknown")))
                        .toList();
        return texts.size() <= NAMED_VALUES
                ? new Phrase.Joined("; ", texts)
                : Phrase.of("compare.several", texts.size());
    }

    /// Returns the members that have each value.
    public Map<String, List<String>> byValue() {
        return DifferenceRules.byValue(values);
    }
}
