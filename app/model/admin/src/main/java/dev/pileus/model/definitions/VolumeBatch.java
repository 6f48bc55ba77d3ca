package dev.pileus.model.definitions;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;

/// Applies the same change to several volumes, with a result for each.
public record VolumeBatch(VolumeChange.Kind kind, List<VolumeChange> changes) implements StepPlan {
    public VolumeBatch {
        changes = List.copyOf(changes);
    }

    @Override
    public String key() {
        return "definitions.volumes." + kind.word() + ".";
    }

    @Override
    public List<Object> arguments() {
        return List.of(changes.size());
    }

    /// Returns one step per volume, labelled with its member, since members can have volumes of the
    /// same name.
    @Override
    public List<Step> steps() {
        return changes.stream().map(VolumeBatch::step).toList();
    }

    private static Step step(VolumeChange change) {
        var step = change.steps().getFirst();
        var member = change.volume().location();
        return new Step(
                member.isEmpty() ? step.subject() : step.subject() + " · " + member,
                Phrase.of("definitions.volumes." + change.kind().word() + ".run"),
                step.effect(),
                step.command(),
                step.task());
    }

    @Override
    public Phrase failure(Step step) {
        return Phrase.of("definitions.volume." + kind.word() + ".failed", step.subject());
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return changes.stream().flatMap(change -> change.effects(image).stream()).toList();
    }

    @Override
    public List<Remark> cautions() {
        return changes.stream().flatMap(change -> change.cautions().stream()).toList();
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }
}
