package dev.pileus.model.definitions;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanWrapper;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// Restores a snapshot on a pool that must delete the later ones for it. Refuses unless the server
/// may delete them, since LXD and Incus 6.0 refuse only after they have stopped the instance.
public record RollbackPlan(StepPlan draft, LaterSnapshots need, LaterSnapshots.Found later)
        implements StepPlan, PlanWrapper {

    /// Returns the draft itself if it is refused already.
    public static PlannedChange of(LaterSnapshots need, PlannedChange draft, PlanFacts facts) {
        return draft instanceof StepPlan restore
                ? new RollbackPlan(
                        restore, need, facts.find(need).orElse(LaterSnapshots.Found.NONE))
                : draft;
    }

    @Override
    public String key() {
        return draft.key();
    }

    @Override
    public List<Object> arguments() {
        return draft.arguments();
    }

    @Override
    public List<Step> steps() {
        return draft.steps();
    }

    @Override
    public String effectHead() {
        return draft.effectHead();
    }

    @Override
    public List<Remark> cautions() {
        return draft.cautions();
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return draft.destroys(image);
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        var headline = Phrase.of("instances.later.refused", names(later));
        var advice = Phrase.of("instances.later.advice", later.key());
        return later.deleted() || later.names().isEmpty()
                ? List.of()
                : List.of(new Remark(Tone.DANGER, headline, advice));
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(Phrase.of("instances.later.consent", names(later)))
                .filter(_ -> later.deleted());
    }

    @Override
    public List<String> identities() {
        return later.deleted() ? List.of(later.names() + " " + later.newest()) : List.of();
    }

    /// Reads the snapshots again, and restores only if no others than the shown ones would go.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        try {
            var now = need.read(context.server());
            if (!now.names().isEmpty() && !now.equals(later)) {
                return refusal(Phrase.of("instances.later.changed", names(now)));
            }
        } catch (ClientException unread) {
            progress.failed(unread);
            return refusal(FailedException.wordsOf(unread));
        }
        return draft.run(context, progress);
    }

    private Outcome refusal(Phrase reason) {
        return Outcome.failed(List.of(new Remark(Tone.DANGER, text("failed"), reason)));
    }

    private static Phrase names(LaterSnapshots.Found snapshots) {
        return Phrase.firstOf(snapshots.names(), 10, ", ");
    }
}
