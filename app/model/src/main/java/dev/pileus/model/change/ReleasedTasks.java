package dev.pileus.model.change;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.change.readback.ReadBack;

/// Carries a [StepContext] across released signatures, which have no parameter for it: into a
/// program's own task, and from there back into a released entry point.
public final class ReleasedTasks {
    private static final ScopedValue<ReadBack> READ_BACK = ScopedValue.newInstance();

    private ReleasedTasks() {}

    /// Returns the context in which a released entry point was called; a detached one outside a
    /// run.
    public static StepContext context(ServerApi server) {
        var readBack = READ_BACK.orElse(StepContext.detached(server).readBack());
        return new StepContext(server, Task.STOPPED.orElse(() -> false), _ -> {}, readBack);
    }

    /// Runs a plan, which may be a program's own that calls released entry points.
    public static Outcome run(
            PlannedChange plan, PlanRunner.Permit permit, PlannedChange.Progress progress) {
        return ScopedValue.where(READ_BACK, PlanRuns.readBack(permit))
                .call(() -> plan.run(permit, progress));
    }

    static void run(Task task, StepContext context) {
        ScopedValue.where(READ_BACK, context.readBack())
                .where(Task.STOPPED, context.stopped())
                .where(Task.DIFFERENCES, context.readBack()::note)
                .run(() -> task.run(context.server(), context.share()));
    }
}
