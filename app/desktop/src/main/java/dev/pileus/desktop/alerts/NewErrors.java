package dev.pileus.desktop.alerts;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Picks the errors that are new from the successive health reports of a cluster. An error is not
/// new if it was there when the cluster was opened, or if it returns soon after it was announced.
public final class NewErrors {
    /// The time for which an announced error must have been gone to be new again.
    public static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(30);

    /// The time after the first reads within which slower sources, such as Ceph, give their first
    /// answer.
    private static final Duration FIRST_ANSWERS = Duration.ofMinutes(1);

    /// The errors of the latest report, and earlier ones whose checks could not run.
    private final Set<Fault> open = new HashSet<>();

    /// The errors that the user was told of, with the time at which each was last open.
    private final Map<Fault, Instant> announced = new HashMap<>();

    /// The checks whose findings at the time of opening are known.
    private final Set<CheckCode> baselined = EnumSet.noneOf(CheckCode.class);

    private Optional<Instant> settledAt = Optional.empty();
    private Instant now = Instant.EPOCH;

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
        now = report.checkedAt();
        var fresh =
                report.groups().stream()
                        .flatMap(group -> group.findings().stream())
                        .filter(this::isNew)
                        .toList();
        open.removeIf(fault -> report.isComplete(fault.code()));
        report.findings(Severity.ERROR).stream().map(Fault::of).forEach(open::add);
        announced.replaceAll((fault, seen) -> open.contains(fault) ? now : seen);
        announced.values().removeIf(seen -> seen.plus(FORGOTTEN_AFTER).isBefore(now));
        extendBaseline(report, settled);
        return fresh;
    }

    /// Records those of the errors as announced that are still open, and returns whether any is.
    public boolean announce(List<Finding> errors) {
        var remaining = errors.stream().map(Fault::of).filter(open::contains).toList();
        remaining.forEach(fault -> announced.put(fault, now));
        return !remaining.isEmpty();
    }

    /// Lets errors be new as soon as they return, since the user may have mended them.
    public void forgetAnnouncements() {
        announced.clear();
    }

    private boolean isNew(Finding finding) {
        var fault = Fault.of(finding);
        return finding.severity() == Severity.ERROR
                && baselined.contains(finding.code())
                && !open.contains(fault)
                && !announced.containsKey(fault);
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
