package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;

/// Qualifies the count of a group of findings whose check saw only part of the cluster.
public final class GroupEvidence {
    private GroupEvidence() {}

    /// Returns a group's evidence, with the effects of a single finding. If the group shows a
    /// count, adds why that may be too low.
    ///
    /// @param causes the report's, which take time to compute
    public static Phrase of(FindingGroup group, HealthReport report, Causes causes) {
        return report.unchecked().stream()
                .filter(gap -> !group.isSingle() && gap.code().equals(group.first().code()))
                .findFirst()
                .map(gap -> Phrase.of("health.group.incomplete", group.evidence(), gap.reason()))
                .orElseGet(
                        () -> group.isSingle() ? causes.evidence(group.first()) : group.evidence());
    }
}
