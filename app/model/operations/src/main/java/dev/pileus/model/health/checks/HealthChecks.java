package dev.pileus.model.health.checks;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.capacity.DomainCapacity;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Runs the health checks. Their reports include muted findings until `MuteBook#apply` has filtered
/// them.
public final class HealthChecks {
    /// How long one member may take to answer one request.
    public static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(3);

    /// The parts of the `ClusterImage` that the health checks read.
    public static final Set<Part> PARTS =
            Set.copyOf(EnumSet.complementOf(EnumSet.of(Part.IMAGES, Part.GROUPS)));

    /// Orders findings by descending severity. Within a severity `NO_SPARE_VOTE` comes first, since
    /// the risk to the database matters more than the member that causes it.
    private static final Comparator<Finding> ORDER =
            Comparator.comparing(Finding::severity)
                    .reversed()
                    .thenComparing(finding -> finding.code() != CheckCode.NO_SPARE_VOTE);

    private HealthChecks() {}

    /// Queries the members afresh and runs the health checks on a given cluster state and Ceph
    /// status. Blocks. What cannot be read is reported as unchecked, not thrown.
    ///
    /// @param image from [FreshImage#read], with at least [#PARTS]
    public static HealthReport check(
            ServerApi api, ClusterImage image, CephSurvey ceph, InstantSource time)
            throws InterruptedException {
        var survey = HealthSurvey.take(api, image, MEMBER_TIMEOUT, time);
        return evaluate(image, survey.with(ceph), time.instant());
    }

    /// Runs the health checks on data that has already been read, without asking a server. Takes
    /// time linear in members and instances.
    public static HealthReport evaluate(ClusterImage image, HealthSurvey survey, Instant now) {
        var findings = new ArrayList<Finding>();
        var unchecked = new ArrayList<HealthReport.Skipped>();
        var passed = new ArrayList<CheckCode>();
        var notApplicable = new ArrayList<HealthReport.Skipped>();
        for (var code : CheckCode.values()) {
            var run = new CheckRun(code, image, survey, now);
            CheckRegistry.of(code).run(run);
            var found = run.findings();
            findings.addAll(found);
            run.gap().ifPresent(reason -> unchecked.add(new HealthReport.Skipped(code, reason)));
            if (found.isEmpty() && run.gap().isEmpty()) {
                run.exemption()
                        .ifPresentOrElse(
                                reason -> notApplicable.add(new HealthReport.Skipped(code, reason)),
                                () -> passed.add(code));
            }
        }
        findings.sort(ORDER);
        var domains = DomainCapacity.of(image);
        return new HealthReport(
                now,
                findings,
                unchecked,
                passed,
                notApplicable,
                List.of(),
                domains,
                DomainCapacity.rows(image, domains));
    }
}
