package dev.pileus.cli.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.BuildStep;
import dev.pileus.cloud.plan.CloudBuild;
import dev.pileus.cloud.plan.CloudPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Prints the plan for building a cluster or adding servers to one, and runs it with a progress
/// line for each step.
final class BuildReport {
    private final CloudPlan plan;
    private final Report report;

    BuildReport(CloudPlan plan, Report report) {
        this.plan = plan;
        this.report = report;
    }

    void showPlan() {
        report.heading("Plan:");
        plan.steps().forEach(step -> report.line("  " + title(step)));
        report.line("");
        report.notices(plan.verdicts());
        report.notices(plan.cautions());
        var erasures = plan.erasures();
        report.heading(
                erasures.isEmpty() ? "No disk will be erased." : "These disks will be ERASED:");
        report.table(
                List.of("SERVER", "DISK", "SIZE", "MODEL", "CONTENT"),
                erasures.stream().map(BuildReport::row).toList());
        report.line("");
    }

    /// Builds the cluster, and erases the disks that [#showPlan] has listed.
    ///
    /// @throws CommandException if the build fails
    void run(Initiator initiator) {
        var names = plan.spec().members().stream().map(CloudSpec.Member::name).toList();
        boolean adds = initiator.cluster().isPresent();
        if (adds) {
            initiator.pending().begin(names);
        }
        var build = new CloudBuild(plan);
        var confirmed = Set.copyOf(plan.erasures());
        var self = initiator.self().name();
        var outcome =
                adds || names.contains(self)
                        ? build.run(confirmed, Optional.empty(), progress())
                        : build.runAndInvite(confirmed, self, progress());
        report.notices(outcome.notices());
        var cluster =
                outcome.cluster()
                        .orElseThrow(() -> new CommandException("the set-up is not complete"));
        if (adds) {
            initiator.pending().finish(names);
        }
        report.heading(
                "The cluster is ready: "
                        + cluster.members().stream()
                                .map(ClusterMember::serverName)
                                .collect(Collectors.joining(", ")));
        if (!outcome.trustToken().isEmpty()) {
            report.heading(
                    "This trust token gives one client full access. Paste it into the console, or run:");
            report.line(
                    "  %s remote add NAME %s"
                            .formatted(cluster.product().command(), outcome.trustToken()));
        }
    }

    private CloudBuild.Progress progress() {
        int total = plan.steps().size();
        var begun = new AtomicInteger();
        return (step, state) -> {
            switch (state) {
                case RUNNING ->
                        report.line(
                                "[%d/%d] %s"
                                        .formatted(begun.incrementAndGet(), total, title(step)));
                case FAILED -> report.line("FAILED: " + title(step));
                case DONE -> {
                    // Prints nothing for a finished step: the next step's line, or the final
                    // result, implies it.
                }
            }
        };
    }

    private static String title(BuildStep step) {
        return (step.member().isEmpty() ? "all servers" : step.member())
                + ": "
                + step.title().text();
    }

    private static List<String> row(CloudPlan.Erasure erasure) {
        HostReport.Disk disk = erasure.disk();
        return List.of(
                erasure.member(),
                disk.path(),
                Report.size(disk.size()),
                disk.model(),
                disk.reason().map(Notice::text).orElse("none found"));
    }
}
