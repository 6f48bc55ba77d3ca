package dev.pileus.model.health;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Runs the health checks. Their reports include muted findings until [MuteBook#apply] has filtered
/// them.
public final class HealthChecks {
    /// How long one member may take to answer one request.
    public static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(3);

    /// The parts of the `ClusterImage` that the health checks read.
    public static final Set<Part> PARTS =
            Set.copyOf(EnumSet.complementOf(EnumSet.of(Part.IMAGES, Part.GROUPS)));

    /// Orders findings by descending severity. Within a severity `NO_SPARE_VOTE` comes first, since
    /// the risk to the database matters more than the member that causes it.
    private static final Comparator<CheckFinding> ORDER =
            Comparator.comparing(CheckFinding::severity)
                    .reversed()
                    .thenComparing(one -> !one.code().is(CheckCode.NO_SPARE_VOTE));

    private HealthChecks() {}

    /// Reads the cluster afresh, probes every member, and checks it. Blocks. What cannot be read is
    /// reported as unchecked, not thrown.
    public static HealthReport check(ClusterConnection connection, InstantSource time)
            throws InterruptedException {
        return ReleasedReports.report(assess(connection, time));
    }

    /// Queries the members afresh and runs the health checks on a given cluster state, for callers
    /// that also need that state. Does not ask Ceph. Blocks.
    ///
    /// @param image from [FreshImage#read], with at least [#PARTS]
    public static HealthReport check(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException {
        return check(api, image, new CephSurvey.Unasked(), time);
    }

    /// Queries the members afresh and runs the health checks on a given cluster state and Ceph
    /// status. Blocks.
    public static HealthReport check(
            ServerApi api, ClusterImage image, CephSurvey ceph, InstantSource time)
            throws InterruptedException {
        return ReleasedReports.report(assess(api, image, ceph, time));
    }

    /// Runs the health checks on data that has already been read, without asking a server. Takes
    /// time linear in members and instances.
    public static HealthReport evaluate(ClusterImage image, HealthSurvey survey, Instant now) {
        return ReleasedReports.report(assess(image, survey, now));
    }

    /// Returns every check, in the order in which they run.
    public static List<CheckId> ids() {
        return CheckRegistry.ALL.stream().map(CheckRegistry.Entry::id).toList();
    }

    /// Does what `check` does, with each check under its own code.
    public static Assessment assess(ClusterConnection connection, InstantSource time)
            throws InterruptedException {

        var api = connection.api();
        var image = FreshImage.read(api, PARTS, MEMBER_TIMEOUT, time);
        return assess(api, image, CephSurvey.take(connection.cephServices(), image, time), time);
    }

    /// Does what `check` does, with each check under its own code.
    public static Assessment assess(
            ServerApi api, ClusterImage image, CephSurvey ceph, InstantSource time)
            throws InterruptedException {
        var survey = HealthSurvey.take(api, image, MEMBER_TIMEOUT, time);
        return assess(image, survey.with(ceph), time.instant());
    }

    /// Does what [#evaluate] does, with each check under its own code.
    public static Assessment assess(ClusterImage image, HealthSurvey survey, Instant now) {
        var findings = new ArrayList<CheckFinding>();
        var unchecked = new ArrayList<Assessment.Skipped>();
        var passed = new ArrayList<CheckId>();
        var notApplicable = new ArrayList<Assessment.Skipped>();
        for (var entry : CheckRegistry.ALL) {
            var code = entry.id();
            var run = new CheckRun(code, image, survey, now);
            entry.check().run(run);
            findings.addAll(run.findings());
            run.gap().ifPresent(reason -> unchecked.add(new Assessment.Skipped(code, reason)));
            if (run.findings().isEmpty() && run.gap().isEmpty()) {
                run.exemption()
                        .ifPresentOrElse(
                                reason -> notApplicable.add(new Assessment.Skipped(code, reason)),
                                () -> passed.add(code));
            }
        }
        findings.sort(ORDER);
        var domains = DomainCapacity.of(image);
        return new Assessment(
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
