package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.RollbackPlan;
import dev.pileus.model.planfile.InstanceEffects;
import java.util.List;
import java.util.stream.Stream;

/// Collects the effects of any plan: its own, those of its steps, and those of a plan that it
/// wraps.
public final class PlanEffects {

    private PlanEffects() {}

    public static List<Effect> of(PlannedChange plan, ClusterImage image) {
        return switch (plan) {
            case RollbackPlan rollback ->
                    Stream.concat(
                                    InstanceEffects.of(rollback).stream(),
                                    rollback.draft().effects(image).stream())
                            .toList();

            default -> plan.effects(image);
        };
    }
}
