package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.members.ReleaseWorkRequest;
import dev.pileus.model.shutdown.StartupRequest;
import dev.pileus.model.text.Phrase;

/// Finds the jobs that other consoles have recorded: a warning if one is overdue, since it still
/// holds other work back. Also finds a shutdown, and what its startup has left.
final class OpenWorkCheck implements HealthCheck {
    /// Returns whether it is for a startup to end a member's maintenance.
    static boolean awaitsStartup(CheckRun run, String member) {
        return WorkRecords.shutdownIn(run.image())
                .filter(one -> one.members().contains(member))
                .isPresent();
    }

    private static void report(CheckRun run, ShutdownRecord shutdown) {
        run.found(
                Severity.WARNING,
                ShutdownRecord.PROFILE,
                Phrase.of("shutdown.health." + shutdown.stage()),
                shutdown.holds() ? shutdown.headline() : shutdown.remainder(),
                Remedy.propose(
                        Phrase.of(
                                shutdown.holds()
                                        ? "shutdown.state.advice"
                                        : "shutdown.left.advice"),
                        Phrase.of("shutdown.up.run"),
                        StartupRequest.USUAL));
    }

    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster(Part.PROFILES) || !run.hasViewer()) {
            return;
        }
        WorkRecords.shutdownIn(run.image()).ifPresent(shutdown -> report(run, shutdown));
        for (var work : WorkRecords.in(run.image())) {
            if (!work.isOfThisProcess()) {
                boolean overdue = work.isOverdue(run.now());
                run.found(
                        overdue ? Severity.WARNING : Severity.NOTE,
                        work.id(),
                        Phrase.of(overdue ? "work.health.overdue" : "work.health", work.title()),
                        Phrase.of("work.health.evidence", work.attribution()),
                        Remedy.propose(
                                Phrase.of(
                                        overdue ? "work.advice.overdue" : "work.advice", work.id()),
                                Phrase.of("work.release.run"),
                                new ReleaseWorkRequest(work.id())));
            }
        }
    }
}
