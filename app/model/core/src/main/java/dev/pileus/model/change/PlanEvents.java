package dev.pileus.model.change;

import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultFinding.Kind;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// Describes the outcome of a plan for the cluster's history.
final class PlanEvents {
    private PlanEvents() {}

    /// Returns the event of an outcome; empty for a success that was not read back, of which the
    /// server's own events tell.
    static Optional<WorkEvent> of(PlannedChange plan, Outcome outcome) {
        if (outcome.isDone() && plan.claim().filter(WorkClaim::isShutdown).isPresent()) {
            return Optional.of(WorkEvent.of("shut-down", Tone.OK, Phrase.of("shutdown.event")));
        }
        if (outcome.isDone() && plan.changesHosts()) {
            boolean clean = outcome.remarks().stream().allMatch(remark -> remark.tone() == Tone.OK);
            return Optional.of(
                    event(
                                    "repaired",
                                    clean ? Tone.OK : Tone.CAUTION,
                                    "ownwork.event.repaired",
                                    plan)
                            .withDetail(
                                    new Phrase.Joined(
                                            " ",
                                            outcome.remarks().stream()
                                                    .map(Remark::sentences)
                                                    .toList())));
        }
        if (outcome.isPartial()) {
            return Optional.of(
                    event("plan-failed", Tone.CAUTION, "ownwork.event.partial", plan)
                            .withDetail(outcome.remarks().getFirst().headline()));
        }
        return outcome.report()
                .map(report -> of(plan, report))
                .or(() ->
                        outcome.isDone() ? Optional.empty() : Optional.of(failure(plan, outcome)));
    }

    /// Stores why a result is not confirmed as the event's error, since it can quote a server.
    private static WorkEvent of(PlannedChange plan, ResultReport report) {
        var event =
                switch (report.verdict()) {
                    case AS_PLANNED ->
                            event("plan-confirmed", Tone.OK, "readback.event.asPlanned", plan);
                    case DIFFERS ->
                            event("plan-differs", Tone.DANGER, "readback.event.differs", plan);
                    case NOT_CONFIRMED ->
                            event(
                                    "plan-unconfirmed",
                                    Tone.DANGER,
                                    "readback.event.notConfirmed",
                                    plan);
                };
        var found =
                report.findings().stream()
                        .filter(one -> one.kind() != Kind.HOLDS)
                        .map(one ->
                                one.kind() == Kind.DIFFERS ? one.remark().sentences() : one.text());
        var reasons = report.of(Kind.NOT_CONFIRMED).stream().map(ResultFinding::detail).distinct();
        return event.withDetail(new Phrase.Joined(" ", found.toList()))
                .withError(new Phrase.Joined(" ", reasons.toList()));
    }

    private static WorkEvent failure(PlannedChange plan, Outcome outcome) {
        return outcome.remarks().stream()
                .findFirst()
                .map(reason ->
                        failure(plan)
                                .withDetail(reason.headline())
                                .withError(ErrorTexts.reason(reason.detail())))
                .orElseGet(() -> failure(plan));
    }

    static WorkEvent failure(PlannedChange plan) {
        return event("plan-failed", Tone.DANGER, "ownwork.event.failed", plan);
    }

    private static WorkEvent event(String action, Tone tone, String key, PlannedChange plan) {
        var title = new Phrase.Told(messages -> plan.sheet(messages).title());
        return WorkEvent.of(action, tone, Phrase.of(key, title));
    }
}
