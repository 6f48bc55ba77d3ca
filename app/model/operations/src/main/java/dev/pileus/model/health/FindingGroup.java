package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// Findings that are listed as one entry: a single one, or many of the same code and severity.
public record FindingGroup(List<Finding> findings) {
    /// The largest number of findings with the same code and severity that are listed individually
    /// rather than as a group.
    private static final int SINGLY = 3;

    private static final int NAMED = 5;

    public FindingGroup {
        findings = List.copyOf(findings);
    }

    /// Groups findings of the same code and severity if there are more than three, and keeps their
    /// order.
    public static List<FindingGroup> of(List<Finding> findings) {
        record Kind(CheckCode code, Severity severity, String topic) {}
        var kinds = new LinkedHashMap<Kind, List<Finding>>();
        findings.forEach(one ->
                kinds.computeIfAbsent(
                                new Kind(one.code(), one.severity(), topic(one)),
                                _ -> new ArrayList<>())
                        .add(one));
        return kinds.values().stream()
                .flatMap(alike ->
                        alike.size() > SINGLY
                                ? Stream.of(new FindingGroup(alike))
                                : alike.stream().map(one -> new FindingGroup(List.of(one))))
                .toList();
    }

    /// Returns the additional grouping key that keeps Ceph findings apart, since they share a check
    /// code but neither their cause nor their advice; empty for other findings.
    private static String topic(Finding finding) {
        return finding.code() == CheckCode.CEPH_HEALTH
                ? finding.subject().replaceFirst("@.*", "")
                : "";
    }

    /// Returns the finding whose code, severity and advice stand for the group.
    public Finding first() {
        return findings.getFirst();
    }

    public boolean isSingle() {
        return findings.size() == 1;
    }

    public Phrase headline() {
        return isSingle()
                ? first().headline()
                : Phrase.of("health.group", first().code().title(), findings.size());
    }

    /// Returns the evidence of a single finding, otherwise the first few subjects.
    public Phrase evidence() {
        return isSingle()
                ? first().evidence()
                : Phrase.firstOf(findings.stream().map(Finding::subject).toList(), NAMED, ", ");
    }
}
