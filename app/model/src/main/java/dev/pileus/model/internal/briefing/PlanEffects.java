package dev.pileus.model.internal.briefing;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.internal.effect.Affecting;
import dev.pileus.model.internal.effect.Effect;
import dev.pileus.model.internal.effect.PlanWrapper;
import dev.pileus.model.planfile.ReopenedPlan;
import dev.pileus.model.store.ClusterImage;
import java.util.ArrayList;
import java.util.List;

/// Collects the effects of any plan: its own, those of its steps, and those of a plan that it
/// wraps.
public final class PlanEffects {

    private PlanEffects() {}

    public static List<Effect> of(PlannedChange plan, ClusterImage image) {
        var effects = new ArrayList<>(own(plan, image));
        if (plan instanceof PlanWrapper wrapper) {
            effects.addAll(of(wrapper.draft(), image));
        } else if (plan instanceof StepPlan stepwise) {
            stepwise.steps().forEach(step -> effects.addAll(own(step.task(), image)));
        }
        return effects;
    }

    /// A released class cannot implement [Affecting], and has a case here instead.
    private static List<Effect> own(Object part, ClusterImage image) {
        return switch (part) {
            case Affecting affecting -> affecting.effects(image);
            case ReopenedPlan reopened -> of(reopened.current(), image);
            default -> List.of();
        };
    }
}
