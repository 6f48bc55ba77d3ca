package dev.pileus.command;

import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.job.RunRecorder;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Tone;
import java.util.function.ToIntFunction;

/// One backup in a terminal, for `backup run` and `backup job`. Methods return the exit status.
record BackupExecution(Invocation invocation, BackupRequest request) {
    /// Does the work as a recorded run, which has failed if the work throws.
    static int recorded(RunRecorder begun, ToIntFunction<RunRecorder> work) {
        try (var recorder = begun) {
            try {
                return work.applyAsInt(recorder);
            } catch (RuntimeException e) {
                recorder.failed(
                        e instanceof CommandFailure failure ? failure.words() : ErrorTexts.of(e));
                throw e;
            }
        }
    }

    BackupJob job(ConnectedCluster cluster) {
        return new BackupJob(invocation.directory(), cluster.connection(), invocation.clock());
    }

    int dryRun(ConnectedCluster cluster) {
        var facts = read(cluster);
        review(Planner.plan(request, facts), cluster);
        var draft = request.draft(facts);
        RetentionOptions.print(draft.forecast(), invocation);
        return draft.backup().preview().isIncomplete() ? CommandFailure.FAILED : 0;
    }

    /// Reads no cluster state, which a backup does not use, and which a dead member would delay.
    private PlanFacts read(ConnectedCluster cluster) {
        return Planner.read(request, cluster.sources(invocation), ClusterImage.nothing());
    }

    int take(ConnectedCluster cluster, RunRecorder recorder) {
        recorder.confirm(job(cluster).journal());
        var plan = Planner.plan(request, request.recordedBy(recorder, read(cluster)));
        review(plan, cluster);
        var outcome =
                new TerminalRun(invocation, plan)
                        .carryOut(cluster, Consent.to(plan).onProduction());
        // Repeats the reason of a failure on standard error, which is what cron mails. A terminal
        // has shown it already.
        outcome.remarks().stream()
                .filter(one -> one.tone() == Tone.DANGER && !invocation.isInteractive())
                .findFirst()
                .ifPresent(reason -> invocation.warn(reason.sentences()));
        return outcome.isDone() ? 0 : CommandFailure.FAILED;
    }

    private void review(PlannedChange plan, ConnectedCluster cluster) {
        PlanText.lines(plan, ClusterImage.nothing(), invocation).forEach(invocation::println);
        var refusals =
                PlanRunner.of(cluster.connection()).refusals(plan, Consent.to(plan).onProduction());
        if (!refusals.isEmpty()) {
            throw new CommandFailure(refusals.getFirst().sentences(), ApplyCommand.REFUSED);
        }
        invocation.println("");
    }
}
