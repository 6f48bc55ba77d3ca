package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.members.ReleaseWorkRequest;
import dev.pileus.model.text.Phrase;

/// Finds the jobs that other consoles have recorded: a warning if one is overdue, since it still
/// holds other work back.
final class OpenWorkCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster(Part.PROFILES) || !run.hasViewer()) {
            return;
        }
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
