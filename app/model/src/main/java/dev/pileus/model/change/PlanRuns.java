package dev.pileus.model.change;

import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.ReadBack;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// The entry points of [PlanRunner] that name internal types, which its released signatures must
/// not.
public final class PlanRuns {
    private static final AtomicReference<Access> ACCESS = new AtomicReference<>();

    private PlanRuns() {}

    /// The private methods of the runner, which registers them before any runner or permit exists.
    public interface Access {
        RunResult run(PlanRunner runner, PlannedChange plan, Consent consent, Progress progress);

        PlanRunner withTimer(PlanRunner runner, Poller.Timer timer);

        ReadBack readBack(PlanRunner.Permit permit);

        Outcome runSteps(
                StepPlan plan,
                StepContext context,
                Progress progress,
                Function<StepPlan.Step, ContextTask> tasks);
    }

    public static void register(Access access) {
        if (!ACCESS.compareAndSet(null, access)) {
            throw new IllegalStateException("The runner is already registered");
        }
    }

    /// Works as [PlanRunner#run], and also returns what the read-back has found.
    public static RunResult run(
            PlanRunner runner, PlannedChange plan, Consent consent, Progress progress) {
        return access().run(runner, plan, consent, progress);
    }

    /// Returns a runner for the same connection whose read-back uses another clock.
    public static PlanRunner withTimer(PlanRunner runner, Poller.Timer timer) {
        return access().withTimer(runner, timer);
    }

    /// Returns the read-back of the run for which a permit was granted.
    public static ReadBack readBack(PlanRunner.Permit permit) {
        return access().readBack(permit);
    }

    /// Runs a plan's steps with other tasks, which may share state that lasts for one run.
    public static Outcome runSteps(
            StepPlan plan,
            StepContext context,
            Progress progress,
            Function<StepPlan.Step, ContextTask> tasks) {
        return access().runSteps(plan, context, progress, tasks);
    }

    private static Access access() {
        return Objects.requireNonNull(ACCESS.get());
    }
}
