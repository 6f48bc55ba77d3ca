package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// Findings that are listed as one entry: a single one, or many of the same code and severity.
public record FindingGroup(List<Finding> findings) {

    public FindingGroup {
        findings = List.copyOf(findings);
    }

    /// Groups findings of the same code and severity if there are more than three, and keeps their
    /// order.
    public static List<FindingGroup> of(List<Finding> findings) {
        return CheckFindingGroup.of(findings.stream().map(CheckFinding::of).toList()).stream()
                .map(group ->
                        new FindingGroup(
                                group.findings().stream().map(CheckFinding::released).toList()))
                .toList();
    }

    /// Returns the finding whose code, severity and advice stand for the group.
    public Finding first() {
        return findings.getFirst();
    }

    public boolean isSingle() {
        return findings.size() == 1;
    }

    public Phrase headline() {
        return group().headline();
    }

    /// Returns the evidence of a single finding, otherwise the first few subjects.
    public Phrase evidence() {
        return group().evidence();
    }

    private CheckFindingGroup group() {
        return new CheckFindingGroup(findings.stream().map(CheckFinding::of).toList());
    }
}
