package dev.pileus.model.internal.steps;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.internal.readback.ReadBack;

/// Carries a [StepContext] across released signatures, which have no parameter for it: into a
/// program's own task, and from there back into a released entry point.
public final class ReleasedTasks {
    private ReleasedTasks() {}

    /// Returns the context in which a released entry point was called; a detached one outside a
    /// run.
    public static StepContext context(ServerApi server) {
        var readBack = ReadBack.running().orElseGet(() -> StepContext.detached(server).readBack());
        return new StepContext(server, Task.STOPPED.orElse(() -> false), _ -> {}, readBack);
    }

    static void run(Task task, StepContext context) {
        context.readBack()
                .binding()
                .where(Task.STOPPED, context.stopped())
                .where(Task.DIFFERENCES, context.readBack()::note)
                .run(() -> task.run(context.server(), context.share()));
    }
}
