package dev.pileus.cli.cloud;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudProposal;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.cloud.plan.SurveyedServer;
import java.util.List;
import java.util.Locale;

/// Prints the check results of every server, disk and interface, and why Ceph, a network type or a
/// storage driver is not available.
final class SurveyReport {
    private SurveyReport() {}

    static void show(Survey survey, Report report) {
        survey.servers().forEach(server -> show(server, report));
        unavailable("Ceph", CloudProposal.cephObstacles(survey), report);
        if (survey.existing().isEmpty()) {
            unavailable(
                    "CephFS for unprivileged containers",
                    CloudProposal.cephfsLimits(survey),
                    report);
            for (var kind : CloudSpec.Network.Kind.values()) {
                unavailable(
                        "The network type " + kind.name().toLowerCase(Locale.ROOT),
                        CloudProposal.networkObstacles(survey, kind),
                        report);
            }
            for (var driver : HostReport.Feature.LOCAL_DRIVERS) {
                unavailable("The driver " + driver, CloudProposal.lacking(survey, driver), report);
            }
        }
    }

    private static void unavailable(String what, List<Notice> reasons, Report report) {
        if (!reasons.isEmpty()) {
            report.heading(what + " is not available:");
            reasons.forEach(reason -> report.line("  " + reason.text()));
        }
    }

    private static void show(SurveyedServer server, Report report) {
        report.heading(
                "%s (%s): %s"
                        .formatted(
                                server.name(),
                                server.address(),
                                server.isReady() ? "ready" : "NOT READY"));
        server.report().ifPresent(host -> report.line("  " + summary(host)));
        report.notices(server.checks());
        server.report()
                .ifPresent(host -> {
                    report.table(
                            List.of("DISK", "SIZE", "TYPE", "MODEL", "STATE"),
                            host.disks().stream().map(SurveyReport::row).toList());
                    report.table(
                            List.of("INTERFACE", "ADDRESSES", "AS UPLINK"),
                            host.nics().stream().map(SurveyReport::row).toList());
                });
    }

    private static String summary(HostReport host) {
        return "%s, CPUs: %d, memory: %s"
                .formatted(
                        host.daemon()
                                .map(daemon -> daemon.product().title() + " " + daemon.version())
                                .orElse("No daemon"),
                        host.cpus(),
                        Report.size(host.memory()));
    }

    private static List<String> row(HostReport.Disk disk) {
        var reason = disk.reason().map(Notice::text).orElse("");
        var state =
                switch (disk.state()) {
                    case FREE -> "free";
                    case HOLDS_DATA -> "only if erased: " + reason;
                    case CLAIMED -> reason;
                    case UNUSABLE -> "not usable: " + reason;
                };
        return List.of(disk.path(), Report.size(disk.size()), disk.type(), disk.model(), state);
    }

    private static List<String> row(HostReport.Nic nic) {
        return List.of(
                nic.name(),
                String.join("\n", nic.addresses()),
                nic.obstacle().map(why -> "not usable: " + why.text()).orElse("usable"));
    }
}
