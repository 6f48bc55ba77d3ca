package dev.pileus.desktop.alerts;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Picks the errors that are new from the successive health reports of a cluster. An error is not
/// new if it was there when the cluster was opened, or if it returns soon after it has gone.
public final class NewErrors {
    /// The time for which an error must have been gone to be new again.
    public static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(30);

    /// The time after the first reads within which slower sources, such as Ceph, give their first
    /// answer.
    private static final Duration FIRST_ANSWERS = Duration.ofMinutes(1);

    private final Map<Fault, Instant> lastSeen = new HashMap<>();

    /// The checks whose findings at the time of opening are known.
    private final Set<CheckCode> baselined = EnumSet.noneOf(CheckCode.class);

    private Optional<Instant> settledAt = Optional.empty();
    private Set<Fault> present = Set.of();

    /// Identifies an error across reports.
    ///
    /// @param stage tells a lost quorum from one that survives no further failure
    private record Fault(CheckCode code, String subject, long stage) {
        /// Treats a silent member as the offline one that it becomes some seconds later.
        static Fault of(Finding finding) {
            var code = finding.code();
            return new Fault(
                    code == CheckCode.MEMBER_SILENT ? CheckCode.MEMBER_OFFLINE : code,
                    finding.subject(),
                    code == CheckCode.NO_SPARE_VOTE ? finding.magnitude() : 0);
        }
    }

    /// Takes the next report, and returns its new errors, the most serious first.
    ///
    /// @param settled whether the cluster is connected and its first reads have ended
    public List<Finding> accept(HealthReport report, boolean settled) {
        var now = report.checkedAt();
        var fresh =
                report.groups().stream()
                        .flatMap(group -> group.findings().stream())
                        .filter(this::isNew)
                        .toList();
        present =
                report.findings(Severity.ERROR).stream().map(Fault::of).collect(Collectors.toSet());
        lastSeen.replaceAll((fault, seen) -> mayPersist(fault, report) ? now : seen);
        present.forEach(fault -> lastSeen.put(fault, now));
        lastSeen.values().removeIf(seen -> seen.plus(FORGOTTEN_AFTER).isBefore(now));
        extendBaseline(report, settled);
        return fresh;
    }

    /// Returns whether the latest report still has this error.
    public boolean persists(Finding error) {
        return present.contains(Fault.of(error));
    }

    private boolean isNew(Finding finding) {
        return finding.severity() == Severity.ERROR
                && baselined.contains(finding.code())
                && !lastSeen.containsKey(Fault.of(finding));
    }

    /// Returns whether an error may be missing from a report only because its check could not run.
    private static boolean mayPersist(Fault fault, HealthReport report) {
        return !report.isComplete(fault.code());
    }

    private void extendBaseline(HealthReport report, boolean settled) {
        baselined.addAll(report.passed());
        report.findings().stream()
                .map(Finding::code)
                .filter(report::isComplete)
                .forEach(baselined::add);
        if (settled && settledAt.isEmpty()) {
            settledAt = Optional.of(report.checkedAt());
        }
        if (settledAt
                .filter(at -> at.plus(FIRST_ANSWERS).isBefore(report.checkedAt()))
                .isPresent()) {
            baselined.addAll(EnumSet.allOf(CheckCode.class));
        }
    }
}
