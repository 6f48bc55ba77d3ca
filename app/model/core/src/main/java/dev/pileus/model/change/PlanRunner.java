package dev.pileus.model.change;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.connections.ClientName;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.WorkEvents;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The only code that executes plans. It applies the same checks (read-only connection, obstacles,
/// user consent) whether a dialog, a gesture or a command starts the plan. Thread-safe.
public final class PlanRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRunner.class);

    private final @Nullable ServerApi server;
    private final Supplier<ConnectionMark> mark;
    private final Supplier<String> client;
    private final WorkEvents events;
    private final Poller.Timer timer;
    private final boolean ofRun;

    /// The expected results of the completed steps of plans that may be retried.
    private final Map<PlannedChange, Map<Object, List<Postcondition>>> completedSteps =
            Collections.synchronizedMap(new WeakHashMap<>());

    /// Creates the runner of one connection.
    ///
    /// @param mark returns the connection's current purpose and read-only flag
    public PlanRunner(ServerApi server, Supplier<ConnectionMark> mark) {
        this(
                server,
                mark,
                ConsoleProcess.current()::owner,
                new WorkEvents(),
                Poller.Timer.SYSTEM,
                false);
    }

    private PlanRunner(
            @Nullable ServerApi server,
            Supplier<ConnectionMark> mark,
            Supplier<String> client,
            WorkEvents events,
            Poller.Timer timer,
            boolean ofRun) {
        this.ofRun = ofRun;
        this.timer = timer;
        this.events = events;
        this.server = server;
        this.mark = mark;
        this.client = client;
    }

    /// Creates a runner whose failed plans and repairs appear in the cluster's history.
    public static PlanRunner of(ClusterConnection connection) {
        return new PlanRunner(
                connection.api(),
                connection::mark,
                () -> ClientName.of(connection),
                connection.workEvents(),
                Poller.Timer.SYSTEM,
                false);
    }

    /// Creates a runner for plans that change only files of this computer or of a backup store. It
    /// has no connection, and so no read-only or production mark.
    public static PlanRunner withoutServer() {
        return new PlanRunner(
                null,
                () -> ConnectionMark.NONE,
                () -> "",
                new WorkEvents(),
                Poller.Timer.SYSTEM,
                false);
    }

    /// Returns a runner for the same connection whose read-back uses another clock.
    public PlanRunner withTimer(Poller.Timer other) {
        return new PlanRunner(server, mark, client, events, other, ofRun);
    }

    /// Returns a runner for the steps of the rolling maintenance that locks the cluster.
    public PlanRunner forRollingRun() {
        return new PlanRunner(server, mark, client, events, timer, true);
    }

    /// Returns why a plan would be refused; empty if it would run. Does not block.
    public List<Remark> refusals(PlannedChange plan, Consent consent) {
        var now = mark.get();
        if (now.readOnly()) {
            return refusals(now, consent);
        }
        var obstacles = plan.obstacles();
        if (!obstacles.isEmpty()) {
            return obstacles;
        }
        if (!consent.reviewed() && (plan.isNoticed() || plan.isDestructive())) {
            return refusal(Phrase.of("plan.refused.unreviewed"));
        }
        var unseen =
                plan.cautions().stream()
                        .filter(caution -> caution.tone() != Tone.NEUTRAL)
                        .filter(caution -> !consent.cautions().contains(caution))
                        .map(caution ->
                                new Remark(
                                        Tone.DANGER,
                                        Phrase.of("plan.refused.caution"),
                                        caution.sentences()))
                        .toList();
        if (!unseen.isEmpty()) {
            return unseen;
        }
        var statement = plan.acknowledgement();
        if (statement.isPresent() && !statement.equals(consent.acknowledgement())) {
            return refusal(Phrase.of("plan.refused.unacknowledged", statement.get()));
        }
        return refusals(now, consent);
    }

    /// Returns why [#authorize] would refuse; empty if it would not. Does not block.
    public List<Remark> refusals(Consent consent) {
        return refusals(mark.get(), consent);
    }

    private static List<Remark> refusals(ConnectionMark now, Consent consent) {
        if (now.readOnly()) {
            return refusal(Phrase.of("plan.readOnly"));
        }
        return now.isProduction() && !consent.production()
                ? refusal(Phrase.of("plan.refused.production"))
                : List.of();
    }

    private static List<Remark> refusal(Phrase why) {
        return List.of(new Remark(Tone.DANGER, why));
    }

    /// Checks the read-only and production marks for work that has a review of its own instead of a
    /// [PlannedChange]. Grants no context, with which a plan could skip its other checks.
    ///
    /// @throws UnauthorizedException if a mark forbids the work
    public void authorize(Consent consent) {
        var refusals = refusals(consent);
        if (!refusals.isEmpty()) {
            throw new UnauthorizedException(refusals.getFirst().headline());
        }
    }

    /// Thrown when the connection's marks forbid a change. Nothing has changed then.
    public static final class UnauthorizedException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private final transient Phrase reason;

        private UnauthorizedException(Phrase reason) {
            super(reason.in(new Messages(Language.ENGLISH, Clock.systemUTC())));
            this.reason = reason;
        }

        public Phrase reason() {
            return reason;
        }
    }

    /// Runs a plan and blocks until it has ended. A refused plan sends no request; its outcome
    /// holds the [#refusals]. A plan with a claim is recorded in the cluster first, and is refused
    /// if that shows conflicting work, or if its [Premises] have changed. The results that the plan
    /// expects are then read back from the server, and the outcome is not done if one differs
    /// harmfully or cannot be confirmed.
    public Outcome run(PlannedChange plan, Consent consent, Progress progress) {
        var refusals = refusals(plan, consent);
        if (!refusals.isEmpty()) {
            return Outcome.refused(refusals);
        }
        var claim = plan.claim();
        if (claim.isEmpty() || server == null) {
            return carryOut(plan, progress);
        }
        try (var lease =
                new WorkLease(
                        server,
                        InstantSource.system(),
                        claim.get(),
                        client.get(),
                        consent,
                        ofRun)) {
            var unbegun = acquire(lease, plan, progress);
            if (unbegun.isPresent()) {
                return unbegun.get();
            }
            var outcome = carryOut(plan, lease.guard(progress));
            return lease.isLost() && !outcome.isDone()
                    ? outcome.withRemark(Remark.caution("work.lost"))
                    : outcome;
        }
    }

    /// Returns the outcome of a plan that must not begin.
    private Optional<Outcome> acquire(WorkLease lease, PlannedChange plan, Progress progress) {
        try {
            return lease.acquire(progress).map(refusal -> Outcome.refused(List.of(refusal)));
        } catch (ClientException failure) {
            progress.failed(failure);
            var remark =
                    new Remark(Tone.DANGER, Phrase.of("work.unrecorded"), ErrorTexts.of(failure));
            var outcome = Outcome.failed(List.of(remark));
            PlanEvents.of(plan, outcome).ifPresent(events::publish);
            return Optional.of(outcome);
        }
    }

    private Outcome carryOut(PlannedChange plan, Progress progress) {
        var readBack =
                new ReadBack(
                        new Poller(server, timer, progress::isStopped),
                        what -> progress.tell(what, -1),
                        completedSteps.computeIfAbsent(plan, _ -> new ConcurrentHashMap<>()));
        var context = new StepContext(server, progress::isStopped, _ -> {}, readBack);
        long begun = System.nanoTime();
        Outcome outcome;
        try {
            outcome = plan.run(context, progress);
        } catch (RuntimeException thrown) {
            events.publish(PlanEvents.failure(plan).withError(ErrorTexts.of(thrown)));
            throw thrown;
        }
        var result =
                outcome.isDone()
                        ? outcome.withReport(readBack.confirm(outcome.remarks()))
                        : outcome.withDifferences(readBack.differences());
        LOG.debug(
                "The plan ran for {} ms, {} ms of them to read back",
                Duration.ofNanos(System.nanoTime() - begun).toMillis(),
                readBack.spent().toMillis());
        if (result.isDone()) {
            completedSteps.remove(plan);
        }
        PlanEvents.of(plan, result).ifPresent(events::publish);
        return result;
    }

    /// Runs a plan like [#run], but without progress reports, and throws on failure so that the
    /// caller can react to the exception's type.
    ///
    /// @throws ClientException of the first step that failed with one
    /// @throws StepPlan.FailedException if the plan is refused or fails in another way
    public void runOrThrow(PlannedChange plan, Consent consent) {
        var failure = new FirstFailure();
        var outcome = run(plan, consent, failure);
        if (!outcome.isDone()) {
            var cause = failure.cause.get();
            throw cause != null
                    ? cause
                    : new StepPlan.FailedException(outcome.remarks().getFirst().sentences());
        }
    }

    private static final class FirstFailure implements Progress {
        private final AtomicReference<RuntimeException> cause = new AtomicReference<>();

        @Override
        public void failed(RuntimeException failure) {
            cause.compareAndSet(null, failure);
        }

        @Override
        public void tell(Phrase what, double share) {
            // Discards progress reports: `runOrThrow` displays none, and needs only the first
            // exception.
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            // Ignores the row states: only the first failure is recorded.
        }
    }
}
