package dev.pileus.model.instances.copies;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// The plan of publishing, rebuilding, relocating or copying one instance.
///
/// @param acknowledgement present exactly if data will be lost
public record CopyPlan(
        String key,
        List<Object> arguments,
        List<Step> steps,
        List<Remark> cautions,
        List<Remark> obstacles,
        Optional<Phrase> acknowledgement,
        List<Effect> stated)
        implements StepPlan {
    public CopyPlan {
        arguments = List.copyOf(arguments);
        steps = List.copyOf(steps);
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return stated;
    }

    @Override
    public Phrase failure(Step step) {
        return step.task() instanceof OfflineTask.Start
                ? Phrase.of("copies.notStarted", text("done"), step.subject())
                : StepPlan.super.failure(step);
    }
}
