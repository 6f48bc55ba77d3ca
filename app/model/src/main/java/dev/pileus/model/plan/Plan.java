package dev.pileus.model.plan;

import dev.pileus.model.plan.Destination.Obstacle;
import java.util.List;

/// A change that is shown before it runs.
public sealed interface Plan permits EvacuationPlan, RestorePlan {
    /// The member that the change is about.
    String member();

    /// Returns the requests in execution order. Also filled for a plan that cannot run, for
    /// display.
    List<PlanStep> steps();

    /// Returns the warnings to show before the user confirms the plan.
    List<Caution> cautions();

    /// Returns the reasons why the plan cannot run; empty if it can.
    List<Obstacle> obstacles();

    default boolean canRun() {
        return obstacles().isEmpty();
    }
}
