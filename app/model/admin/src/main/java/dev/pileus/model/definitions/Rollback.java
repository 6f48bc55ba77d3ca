package dev.pileus.model.definitions;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The later snapshots that a pool must delete to restore an older one. Refuses the restore unless
/// the server may delete them, since LXD and Incus 6.0 refuse only after they have stopped the
/// instance.
public record Rollback(LaterSnapshots need, LaterSnapshots.Found later) {
    private static final int MAX_NAMED = 10;

    public static Rollback of(LaterSnapshots need, PlanFacts facts) {
        return new Rollback(need, facts.find(need).orElse(LaterSnapshots.Found.NONE));
    }

    private boolean isRefused() {
        return !later.deleted() && !later.names().isEmpty();
    }

    /// Returns the loss of the later snapshots, or else a note that a copy keeps them.
    ///
    /// @param offer adds the request for that copy to the note
    public List<Effect> effects(UnaryOperator<Effect> offer) {
        if (isRefused()) {
            var restored = snapshot(need.snapshot());
            return List.of(
                    offer.apply(Effect.of(Effect.Kind.NOTE, restored, "instances.later.copy")));
        }
        return later.names().stream()
                .map(name -> Effect.deleted(snapshot(name)))
                .map(effect -> effect.because(Phrase.of("instances.later.reason")))
                .toList();
    }

    private Affected snapshot(String name) {
        return Affected.snapshot(need.volume().name(), name);
    }

    /// Returns the name to propose for a copy.
    public String copyName() {
        return need.volume().name() + "-" + need.snapshot().replaceAll("[^A-Za-z0-9]", "");
    }

    public List<Remark> obstacles() {
        var headline = Phrase.of("instances.later.refused", names(later));
        var advice = Phrase.of("instances.later.advice", later.key());
        return isRefused() ? List.of(new Remark(Tone.DANGER, headline, advice)) : List.of();
    }

    public Optional<Phrase> acknowledgement() {
        return Optional.of(Phrase.of("instances.later.consent", names(later)))
                .filter(_ -> later.deleted());
    }

    public List<String> identities() {
        return later.deleted() ? List.of(later.names() + " " + later.newest()) : List.of();
    }

    /// Reads the snapshots again, and returns the plan's failure if others than the shown ones
    /// would go; blocks.
    public Optional<Outcome> recheck(
            StepPlan plan, StepContext context, PlannedChange.Progress progress) {
        try {
            var now = need.read(context.server());
            return now.names().isEmpty() || now.equals(later)
                    ? Optional.empty()
                    : failure(plan, Phrase.of("instances.later.changed", names(now)));
        } catch (ClientException unread) {
            progress.failed(unread);
            return failure(plan, StepPlan.FailedException.wordsOf(unread));
        }
    }

    private static Optional<Outcome> failure(StepPlan plan, Phrase reason) {
        return Optional.of(
                Outcome.failed(List.of(new Remark(Tone.DANGER, plan.text("failed"), reason))));
    }

    private static Phrase names(LaterSnapshots.Found snapshots) {
        return Phrase.firstOf(snapshots.names(), MAX_NAMED, ", ");
    }
}
