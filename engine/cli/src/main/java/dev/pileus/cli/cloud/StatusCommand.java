package dev.pileus.cli.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.ServiceAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `cloud status`: lists the members with their Ceph daemons, and Ceph's health.
@Command(
        name = "status",
        description = "Shows the members and the state of Ceph.",
        mixinStandardHelpOptions = true)
final class StatusCommand implements Runnable {
    @Mixin private final Terminal console = new Terminal();
    @Mixin private final DaemonOption daemon = new DaemonOption();

    @Override
    public void run() {
        var local = new LocalDaemon(daemon.socket());
        try (var server = local.openMember()) {
            show(server.members().list(), local.cephServices(), new Report(console.out()));
        }
    }

    /// Prints the member table and, if Pileus has set up Ceph in the cluster, the members' Ceph
    /// daemons and Ceph's health.
    ///
    /// @throws CloudException after the members are listed, if Ceph cannot be asked
    static void show(List<ClusterMember> members, CephServices services, Report report) {
        if (members.stream().noneMatch(ServiceAddress::isMarked)) {
            showMembers(members, Optional.empty(), report);
            report.heading("This cluster has no Ceph that Pileus has set up.");
            return;
        }
        CephStatus ceph;
        try (var host = services.openAny(members)) {
            ceph = host.cephAdmin().status();
        } catch (CloudException e) {
            showMembers(members, Optional.empty(), report);
            report.heading("The state of Ceph is not known.");
            throw e;
        }
        showMembers(members, Optional.of(ceph), report);
        report.heading(
                "Ceph: %s, %s of %s used, copies of each object: %d"
                        .formatted(
                                ceph.health(),
                                Report.size(ceph.used()),
                                Report.size(ceph.capacity()),
                                ceph.copies()));
        ceph.checks().forEach(check -> report.line("  " + check.code() + ": " + check.summary()));
    }

    private static void showMembers(
            List<ClusterMember> members, Optional<CephStatus> ceph, Report report) {
        var columns = new ArrayList<>(List.of("NAME", "URL", "STATUS", "FAILURE DOMAIN"));
        ceph.ifPresent(_ -> columns.addAll(List.of("MONITOR", "OSDS")));
        report.table(columns, members.stream().map(member -> row(member, ceph)).toList());
    }

    private static List<String> row(ClusterMember member, Optional<CephStatus> ceph) {
        var row = new ArrayList<String>();
        row.add(member.serverName());
        row.add(member.url());
        row.add(member.status().toUpperCase(Locale.ROOT));
        row.add(member.failureDomain());
        ceph.map(status -> status.member(member.serverName()))
                .ifPresent(daemons -> {
                    row.add(
                            daemons.filter(CephStatus.Member::monitor)
                                    .map(one -> one.inQuorum() ? "in quorum" : "out of quorum")
                                    .orElse("-"));
                    row.add(
                            daemons.filter(one -> one.osds() > 0)
                                    .map(StatusCommand::osds)
                                    .orElse("-"));
                });
        return row;
    }

    private static String osds(CephStatus.Member member) {
        return "%d of %d up%s"
                .formatted(member.osdsUp(), member.osds(), member.noout() ? ", noout" : "");
    }
}
