package dev.pileus.model.internal.diagnosis.repair;

import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.internal.HostChange;
import dev.pileus.model.internal.steps.RepairProgress;

/// The plan of a [WayOut]. A retry repeats all its steps, since a member may have come back after
/// the first one has checked the cause.
interface WayOutPlan extends StepPlan, HostChange {
    @Override
    default Outcome run(PlanRunner.Permit permit, Progress progress) {
        return StepPlan.super.run(permit, new RepairProgress(progress, steps().getLast()));
    }
}
