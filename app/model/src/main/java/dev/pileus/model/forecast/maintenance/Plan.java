package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.forecast.Caution;
import dev.pileus.model.forecast.Destination.Obstacle;
import dev.pileus.model.forecast.PlanStep;
import java.util.List;

/// An evacuation or restore of a member, shown to the user before it runs.
public sealed interface Plan permits EvacuationPlan, RestorePlan {
    /// Returns the name of the member that is evacuated or restored.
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
