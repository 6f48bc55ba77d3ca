package dev.pileus.command;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.briefing.ResultBriefings;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.members.ObservedStates;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Runs one plan, and prints a line whenever the state of one of its rows changes.
final class TerminalRun implements PlannedChange.Progress {
    /// How long Ctrl+C waits for the plan's current step to end; a move, for example, may still
    /// have to restart the instance that it stopped.
    private static final Duration GRACE = Duration.ofSeconds(45);

    private static final int DIFFERS = 5;
    private static final int NOT_CONFIRMED = 6;

    private final Invocation invocation;
    private final PlannedChange plan;
    private final ProgressLine progressLine;
    private final Map<Object, PlanSheet.Row> rows = new HashMap<>();
    private final Map<String, Integer> rowsPerSubject = new HashMap<>();
    private final Map<Object, PlanSheet.State> printed = new HashMap<>();
    private final ObservedStates observed = new ObservedStates();

    /// The plan rows whose state the running plan reports directly. That state is newer than any
    /// derived from the cluster's data.
    private final Set<Object> reported = new HashSet<>();

    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean stopped;

    TerminalRun(Invocation invocation, PlannedChange plan) {
        this.invocation = invocation;
        this.plan = plan;
        this.progressLine = new ProgressLine(invocation);
        for (var row : plan.sheet(invocation.messages()).rows()) {
            rows.put(row.key(), row);
            rowsPerSubject.merge(row.subject(), 1, Integer::sum);
        }
    }

    /// Returns the exit status that tells a refusal, a failure, a difference and an unread result
    /// apart.
    static int status(Outcome result) {
        if (result.isDone()) {
            return 0;
        }
        if (result.isRefused()) {
            return ApplyCommand.REFUSED;
        }
        return result.report()
                .map(report ->
                        report.verdict() == ResultReport.Verdict.DIFFERS ? DIFFERS : NOT_CONFIRMED)
                .orElse(CommandFailure.FAILED);
    }

    /// Blocks until the plan has ended, and prints its outcome.
    Outcome carryOut(ConnectedCluster cluster, Consent consent) {
        var connection = cluster.connection();
        var runner = PlanRunner.of(connection);
        if (!plan.needsWatching()) {
            return run(runner, consent);
        }
        try (var live = connection.live(Intervals.standard(), invocation.clock());
                var _ =
                        live.subscribe(update -> {
                            if (update.image().pending().isEmpty()) {
                                observe(update.image());
                            }
                        })) {
            return run(runner, consent);
        }
    }

    /// Works as [#carryOut] with any runner, and watches no cluster.
    Outcome run(PlanRunner runner, Consent consent) {
        var hook = new Thread(this::stop, "stop the plan");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            var result = runner.run(plan, consent, this);
            end(result);
            return result;
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                // The JVM is shutting down; the shutdown hook is running and waits for end().
            }
        }
    }

    private synchronized void observe(ClusterImage image) {
        observed.advance(plan.states(image))
                .forEach((row, state) -> {
                    if (!reported.contains(row)) {
                        print(row, state);
                    }
                });
    }

    private synchronized void end(Outcome result) {
        progressLine.clear();
        ResultBriefings.states(result).forEach(this::tell);
        var briefing = ResultBriefings.of(result, _ -> Optional.empty());
        // "Caution:" before a success would read as if that were the problem. The cautions follow.
        var first = result.remarks().getFirst();
        var head = result.isDone() && briefing.tone() == Tone.CAUTION ? first : briefing.head();
        invocation.println(BriefingText.remark(head, invocation.messages()));
        BriefingText.lines(briefing, invocation).forEach(invocation::println);
        finished.countDown();
    }

    private void stop() {
        stopped = true;
        invocation.warn(Phrase.of("command.apply.stopping"));
        try {
            if (!finished.await(GRACE.toSeconds(), TimeUnit.SECONDS)) {
                invocation.warn(Phrase.of("command.apply.left"));
            }
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void tell(Phrase what, double share) {
        progressLine.show(what, share);
    }

    @Override
    public synchronized void tell(Object row, PlanSheet.State state) {
        reported.add(row);
        print(row, state);
    }

    private void print(Object row, PlanSheet.State state) {
        var shown = rows.get(row);
        if (shown != null && finished.getCount() > 0 && !state.equals(printed.put(row, state))) {
            progressLine.clear();
            var action =
                    rowsPerSubject.getOrDefault(shown.subject(), 1) > 1
                            ? " (" + shown.action() + ")"
                            : "";
            invocation.println(
                    shown.subject() + ": " + invocation.messages().text(state.text()) + action);
        }
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }
}
