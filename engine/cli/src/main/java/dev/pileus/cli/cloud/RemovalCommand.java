package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.removal.CephRemoval;
import dev.pileus.cloud.removal.RemovalCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `cloud remove`: takes a member out of Ceph, and then out of the cluster.
@Command(
        name = "remove",
        description = "Moves Ceph's data off a member, and removes it from the cluster.",
        mixinStandardHelpOptions = true)
final class RemovalCommand implements Runnable {
    @Mixin private final Terminal console = new Terminal();
    @Mixin private final DaemonOption daemon = new DaemonOption();

    @Parameters(paramLabel = "NAME", description = "the member")
    private String name = "";

    @Option(
            names = {"-f", "--force"},
            description = "for a lost member: give up its instances and volumes")
    private boolean force;

    @Option(
            names = {"-q", "--quiet"},
            description = "do not ask")
    private boolean quiet;

    @Override
    public void run() {
        var report = new Report(console.out());
        var local = new LocalDaemon(daemon.socket());
        try (var server = local.openMember()) {
            var departure = MemberDeparture.read(server, name);
            departure.require(force);
            var ceph = CephRemoval.of(server, local.cephServices(), name);
            report.line("Checking whether " + name + " can leave...");
            var check = ceph.check();
            report.notices(check.notices());
            if (check.isRefused()) {
                throw new CommandException(name + " cannot leave Ceph. Nothing was changed");
            }
            showPlan(check, departure, report);
            Runnable recheck = () -> MemberDeparture.read(server, name).require(force);
            if (!quiet) {
                if (!console.dialogue().confirm("Do you want to proceed?")) {
                    throw new CommandException("Nothing was changed");
                }
                // Checks again, since an instance may have been placed on the member during the
                // confirmation prompt.
                recheck.run();
            }
            ceph.run(new StepProgress(report, recheck));
            report.line("Removing " + name + " from the cluster");
            server.members().remove(name, force);
            report.line(name + " has left the cluster.");
        }
    }

    private void showPlan(RemovalCheck check, MemberDeparture departure, Report report) {
        report.line("To remove " + name + ":");
        if (!check.successors().isEmpty()) {
            report.line("  Start a Ceph monitor on " + String.join(", ", check.successors()));
        }
        if (check.osds() > 0) {
            report.line(
                    "  Move the data off its OSDs (%d), which may take hours"
                            .formatted(check.osds()));
        }
        if (!check.steps().isEmpty()) {
            report.line("  Delete its Ceph daemons");
        }
        departure.holdings().forEach(held -> report.line("  Give up for good: " + held));
        report.line("  Remove it from the cluster");
    }

    /// Prints each step of removing a member from Ceph, and the number of placement groups left to
    /// move whenever it changes. Checks the member again before each step that cannot be undone.
    static final class StepProgress implements CephRemoval.Progress {
        private final Report report;
        private final Runnable recheck;
        private int shown = -1;

        StepProgress(Report report, Runnable recheck) {
            this.report = report;
            this.recheck = recheck;
        }

        @Override
        public void started(CephRemoval.Step step) {
            if (step.requiresEmptyMember()) {
                recheck.run();
            }
            report.line(
                    switch (step) {
                        case HAND_OVER -> "Making sure that other members have the monitors";
                        case DRAIN ->
                                "Moving the data. If this is interrupted, run the command again";
                        case PURGE -> "Deleting its daemons from Ceph";
                        case CLEAN_UP -> "Deleting its Ceph files";
                    });
        }

        @Override
        public void draining(int left, int total) {
            if (left != shown) {
                shown = left;
                report.line("  Placement groups left: %d of %d".formatted(left, total));
            }
        }

        @Override
        public void warn(Notice notice) {
            report.notice(notice);
        }
    }
}
