package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;

/// The result of all health checks. A check that could inspect only part of the cluster is in
/// `unchecked` and may also have findings. A check in `passed` or `notApplicable` is in no other
/// list. A check without a [CheckCode] of its own counts as part of the closest one, and the
/// subjects of its findings are `CODE:SUBJECT`.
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
        List<DomainCapacity> capacity) {
    public HealthReport {
        findings = List.copyOf(findings);
        unchecked = List.copyOf(unchecked);
        passed = List.copyOf(passed);
        notApplicable = List.copyOf(notApplicable);
        muted = List.copyOf(muted);
        capacity = List.copyOf(capacity);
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

    public Verdict verdict() {
        return ReleasedReports.assessment(this).verdict();
    }

    /// Returns the findings of one severity that are not muted.
    public List<Finding> findings(Severity severity) {
        return findings.stream().filter(one -> one.severity() == severity).toList();
    }

    public int count(Severity severity) {
        return findings(severity).size();
    }

    /// Returns the findings for display, with many of a kind folded into one entry.
    public List<FindingGroup> groups() {
        return FindingGroup.of(findings);
    }

    /// Returns whether a check had all the data that it needs, so that it is not listed as
    /// unchecked.
    public boolean isComplete(CheckCode code) {
        return unchecked.stream().noneMatch(one -> one.code() == code);
    }

    /// Returns the counts of errors, warnings and notes as a sentence.
    public Phrase headline() {
        return ReleasedReports.assessment(this).headline();
    }

    /// Returns how many checks passed, could not run and do not apply, and how many findings are
    /// muted.
    public Phrase tally() {
        return ReleasedReports.assessment(this).tally();
    }
}
