package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;

/// Converts between an [Assessment] and its released view, [HealthReport].
final class ReleasedReports {
    private ReleasedReports() {}

    /// Merges the checks that share a released code. The code passes only if none of them has a
    /// finding or is incomplete, so that the verdict stays the same.
    static HealthReport report(Assessment all) {
        var findings = all.findings().stream().map(CheckFinding::released).toList();
        var muted =
                all.muted().stream()
                        .map(one -> new HealthReport.Muted(one.finding().released(), one.until()))
                        .toList();
        var unchecked = merged(all.unchecked());
        var listed = EnumSet.noneOf(CheckCode.class);
        findings.forEach(one -> listed.add(one.code()));
        muted.forEach(one -> listed.add(one.finding().code()));
        unchecked.forEach(one -> listed.add(one.code()));
        var passed =
                all.passed().stream()
                        .map(CheckId::released)
                        .distinct()
                        .filter(code -> !listed.contains(code))
                        .toList();
        listed.addAll(passed);
        var notApplicable =
                merged(all.notApplicable()).stream()
                        .filter(one -> !listed.contains(one.code()))
                        .toList();
        return new HealthReport(
                all.checkedAt(), findings, unchecked, passed, notApplicable, muted, all.capacity());
    }

    static Assessment assessment(HealthReport report) {
        return new Assessment(
                report.checkedAt(),
                report.findings().stream().map(CheckFinding::of).toList(),
                skipped(report.unchecked()),
                report.passed().stream().map(CheckId::of).toList(),
                skipped(report.notApplicable()),
                report.muted().stream()
                        .map(one ->
                                new Assessment.Muted(CheckFinding.of(one.finding()), one.until()))
                        .toList(),
                report.capacity());
    }

    private static List<HealthReport.Skipped> merged(List<Assessment.Skipped> checks) {
        var reasons = new LinkedHashMap<CheckCode, Phrase>();
        checks.forEach(
                one -> reasons.merge(one.code().released(), one.reason(), ReleasedReports::both));
        return reasons.entrySet().stream()
                .map(one -> new HealthReport.Skipped(one.getKey(), one.getValue()))
                .toList();
    }

    private static Phrase both(Phrase first, Phrase second) {
        return first.equals(second) ? first : new Phrase.Joined(" ", List.of(first, second));
    }

    private static List<Assessment.Skipped> skipped(List<HealthReport.Skipped> checks) {
        return checks.stream()
                .map(one -> new Assessment.Skipped(CheckId.of(one.code()), one.reason()))
                .toList();
    }
}
