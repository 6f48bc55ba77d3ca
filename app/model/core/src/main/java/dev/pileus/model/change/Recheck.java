package dev.pileus.model.change;

import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads the results of a completed plan back again, and sends no change.
///
/// @param outcome that of the run whose results differed or were not confirmed
public record Recheck(PlannedChange change, Outcome outcome) implements PlannedChange {
    public Recheck {
        change = checkedBy(change).orElse(change);
    }

    /// Returns whether a plan has completed, and only its read-back keeps it from being done.
    public static boolean suits(Outcome outcome) {
        return !outcome.isDone() && outcome.report().isPresent();
    }

    /// Returns the retry that an outcome allows; empty unless it [#suits].
    public static Optional<Recheck> of(PlannedChange change, Outcome outcome) {
        return suits(outcome) ? Optional.of(new Recheck(change, outcome)) : Optional.empty();
    }

    /// Returns the plan whose results a recheck reads; empty for any other plan.
    public static Optional<PlannedChange> checkedBy(PlannedChange plan) {
        return plan instanceof Recheck again ? Optional.of(again.change) : Optional.empty();
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return change.sheet(messages);
    }

    @Override
    public Optional<Phrase> activity() {
        return Optional.of(Phrase.of("readback.reading"));
    }

    /// Keeps the undo, but no other offer or row state of the first run, which may be outdated.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var report = outcome.report().orElseThrow();
        context.readBack().expect(report.postconditions());
        return new Outcome(
                true,
                report.completed(),
                outcome.states().keySet().stream()
                        .collect(Collectors.toMap(row -> row, _ -> PlanSheet.State.DONE)),
                outcome.followUp().filter(FollowUp::isUndo));
    }
}
