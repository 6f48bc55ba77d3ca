package dev.pileus.model.change;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.internal.HostChange;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.internal.WorkEvents;
import dev.pileus.model.connections.internal.WorkEvents.WorkEvent;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// The only code that executes plans. It applies the same checks (read-only connection, obstacles,
/// user consent) whether a dialog, a gesture or a command starts the plan. Thread-safe.
public final class PlanRunner {
    private final ServerApi server;
    private final Supplier<ConnectionMark> mark;
    private final WorkEvents events;

    /// Creates the runner of one connection.
    ///
    /// @param mark returns the connection's current purpose and read-only flag
    public PlanRunner(ServerApi server, Supplier<ConnectionMark> mark) {
        this(server, mark, new WorkEvents());
    }

    private PlanRunner(ServerApi server, Supplier<ConnectionMark> mark, WorkEvents events) {
        this.events = events;
        this.server = server;
        this.mark = mark;
    }

    /// Creates a runner whose failed plans and repairs appear in the cluster's history.
    public static PlanRunner of(ClusterConnection connection) {
        return new PlanRunner(connection.api(), connection::mark, connection.workEvents());
    }

    /// Gives a plan access to the server. Only the runner can create a permit, so no caller can
    /// skip its checks.
    public static final class Permit {
        private final ServerApi server;

        private Permit(ServerApi server) {
            this.server = server;
        }

        public ServerApi server() {
            return server;
        }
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
    /// [PlannedChange]. Grants no [Permit], with which a plan could skip its other checks.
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
    /// holds the [#refusals].
    public Outcome run(PlannedChange plan, Consent consent, Progress progress) {
        var refusals = refusals(plan, consent);
        if (!refusals.isEmpty()) {
            return Outcome.failed(refusals);
        }
        Outcome outcome;
        try {
            outcome = plan.run(new Permit(server), progress);
        } catch (RuntimeException thrown) {
            events.publish(failure(plan).withError(ErrorTexts.of(thrown)));
            throw thrown;
        }
        if (!outcome.isDone()) {
            events.publish(
                    outcome.remarks().stream()
                            .findFirst()
                            .map(reason ->
                                    failure(plan)
                                            .withDetail(reason.headline())
                                            .withError(ErrorTexts.reason(reason.detail())))
                            .orElseGet(() -> failure(plan)));
        } else if (plan instanceof HostChange) {
            events.publish(
                    WorkEvent.of(
                                    "repaired",
                                    Tone.CAUTION,
                                    Phrase.of("ownwork.event.repaired", title(plan)))
                            .withDetail(outcome.remarks().getFirst().sentences()));
        }
        return outcome;
    }

    private static WorkEvent failure(PlannedChange plan) {
        return WorkEvent.of(
                "plan-failed", Tone.DANGER, Phrase.of("ownwork.event.failed", title(plan)));
    }

    private static Phrase title(PlannedChange plan) {
        return new Phrase.Told(messages -> plan.sheet(messages).title());
    }

    /// Runs a plan like [#run], but without progress reports, and throws on failure so that the
    /// caller can react to the exception's type.
    ///
    /// @throws dev.pileus.client.ClientException of the first step that failed with one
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
