package dev.pileus.model.health;

import dev.pileus.model.health.capacity.CapacityRow;
import dev.pileus.model.health.capacity.DomainCapacity;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of all health checks. A check that could inspect only part of the cluster is in
/// `unchecked` and may also have findings. A check in `passed` or `notApplicable` is in no other
/// list.
///
/// @param findings those that are not muted, the most serious first; list them by [#groups]
/// @param capacity one entry per failure domain, by name; empty for a standalone server
public record HealthReport(
        Instant checkedAt,
        List<Finding> findings,
        List<Skipped> unchecked,
        List<CheckCode> passed,
        List<Skipped> notApplicable,
        List<Muted> muted,
        List<DomainCapacity> capacity,
        List<CapacityRow> capacityRows) {
    public HealthReport {
        findings = List.copyOf(findings);
        unchecked = List.copyOf(unchecked);
        passed = List.copyOf(passed);
        notApplicable = List.copyOf(notApplicable);
        muted = List.copyOf(muted);
        capacity = List.copyOf(capacity);
        capacityRows = List.copyOf(capacityRows);
    }

    /// Returns the members with more load than processors. That passes too quickly to be a finding.
    public List<String> overloaded() {
        return capacityRows.stream().flatMap(row -> row.overloaded().stream()).toList();
    }

    /// A health check that did not run, or could check only part of the cluster, with the reason.
    ///
    /// @param reason whole sentences
    public record Skipped(CheckCode code, Phrase reason) {}

    /// A muted finding, which does not count until the mute expires or the finding gets worse.
    public record Muted(Finding finding, Instant until) {}

    /// The cluster's overall health. Notes and muted findings do not count.
    public enum Verdict {
        FINE,
        /// No error and no warning, but some checks could not run.
        UNCHECKED,
        WARNINGS,
        ERRORS
    }

    /// Returns the checks that this report covers.
    public Set<CheckCode> checks() {
        return Stream.of(
                        findings.stream().map(Finding::code),
                        unchecked.stream().map(Skipped::code),
                        passed.stream(),
                        notApplicable.stream().map(Skipped::code),
                        muted.stream().map(one -> one.finding().code()))
                .flatMap(codes -> codes)
                .collect(Collectors.toSet());
    }

    public Verdict verdict() {
        if (!findings(Severity.ERROR).isEmpty()) {
            return Verdict.ERRORS;
        }
        if (!findings(Severity.WARNING).isEmpty()) {
            return Verdict.WARNINGS;
        }
        return unchecked.isEmpty() ? Verdict.FINE : Verdict.UNCHECKED;
    }

    /// Returns the findings of one severity that are not muted.
    public List<Finding> findings(Severity severity) {
        return findings.stream().filter(one -> one.severity() == severity).toList();
    }

    /// Counts the findings of one severity, each cause together with its effects.
    public int count(Severity severity) {
        return (int)
                causes().independent().stream()
                        .filter(finding -> finding.severity() == severity)
                        .count();
    }

    public Causes causes() {
        return new Causes(findings);
    }

    /// Returns the findings for display: without effects, and with many of a kind folded into one
    /// entry.
    public List<FindingGroup> groups() {
        return FindingGroup.of(causes().independent());
    }

    /// Returns whether a check had all the data that it needs, so that it is not listed as
    /// unchecked.
    public boolean isComplete(CheckCode code) {
        return unchecked.stream().noneMatch(one -> one.code() == code);
    }

    /// Returns the counts of errors, warnings and notes as a sentence.
    public Phrase headline() {
        var counts = new ArrayList<Phrase>();
        for (var severity : List.of(Severity.ERROR, Severity.WARNING, Severity.NOTE)) {
            int count = count(severity);
            if (count > 0) {
                counts.add(Phrase.of("health.count." + severity.word(), count));
            }
        }
        return switch (verdict()) {
            case UNCHECKED -> Phrase.of("health.summary.unchecked", unchecked.size());
            case FINE ->
                    Phrase.of(muted.isEmpty() ? "health.summary.fine" : "health.summary.quiet");
            case WARNINGS, ERRORS ->
                    Phrase.of(
                            "health.summary.counts",
                            counts.stream()
                                    .reduce((one, next) -> Phrase.of("health.and", one, next))
                                    .orElseThrow());
        };
    }

    /// Returns how many checks passed, could not run and do not apply, and how many findings are
    /// muted.
    public Phrase tally() {
        var parts = new ArrayList<Phrase>(List.of(Phrase.of("health.tally.passed", passed.size())));
        if (!unchecked.isEmpty()) {
            parts.add(Phrase.of("health.tally.unchecked", unchecked.size()));
        }
        if (!notApplicable.isEmpty()) {
            parts.add(Phrase.of("health.tally.notApplicable", notApplicable.size()));
        }
        muted.stream()
                .map(Muted::until)
                .min(Comparator.naturalOrder())
                .ifPresent(
                        first -> parts.add(Phrase.of("health.tally.muted", muted.size(), first)));
        return new Phrase.Joined(" · ", parts);
    }
}
