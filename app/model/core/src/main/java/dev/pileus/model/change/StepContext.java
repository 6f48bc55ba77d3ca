package dev.pileus.model.change;

import dev.pileus.api.Operation;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.ReadBack;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/// What a running step or plan works with. Only [PlanRunner] creates the context of a plan.
///
/// @param api absent in a plan that changes only files; see [#server]
/// @param stopped whether the user has cancelled
/// @param share receives the step's completed fraction, 0 to 1; throws a [FailedException] once the
///   user has cancelled
public record StepContext(
        @Nullable ServerApi api,
        BooleanSupplier stopped,
        DoubleConsumer share,
        ReadBack readBack,
        ForcedStops forcedStops) {
    /// Creates the context of a new run.
    public StepContext(
            @Nullable ServerApi api,
            BooleanSupplier stopped,
            DoubleConsumer share,
            ReadBack readBack) {
        this(api, stopped, share, readBack, new ForcedStops());
    }

    /// Returns a context for clearing up outside a plan. The work cannot be cancelled, and its
    /// findings are not reported.
    public static StepContext detached(ServerApi server) {
        var readBack = new ReadBack(new Poller(server, Poller.Timer.SYSTEM, () -> false));
        return new StepContext(server, () -> false, _ -> {}, readBack);
    }

    public ServerApi server() {
        return Objects.requireNonNull(api, "This runner has no server");
    }

    public boolean isStopped() {
        return stopped.getAsBoolean();
    }

    /// Returns this context for work that must end even if the user cancels, such as a restart.
    public StepContext uncancellable() {
        return new StepContext(api, () -> false, _ -> {}, readBack, forcedStops);
    }

    /// Returns this context for work that a further condition cancels.
    public StepContext stoppedAlsoBy(BooleanSupplier condition) {
        return new StepContext(
                api, () -> isStopped() || condition.getAsBoolean(), share, readBack, forcedStops);
    }

    /// Returns this context for requests to another cluster; the read-back keeps its own server.
    public StepContext withServer(ServerApi other) {
        return new StepContext(other, stopped, share, readBack, forcedStops);
    }

    public StepContext withShare(DoubleConsumer other) {
        return new StepContext(api, stopped, other, readBack, forcedStops);
    }

    /// Returns this context for work that takes the step's progress from one fraction to another.
    public StepContext part(double from, double to) {
        return withShare(done -> share.accept(from + (to - from) * done));
    }

    /// Waits for a request's operation, and tries to cancel it if the user cancels the plan.
    ///
    /// @return the finished operation; empty if the request completed synchronously
    /// @throws FailedException if the operation fails, is cancelled, outlasts `limit`, or is no
    ///   longer known to the server
    public Optional<Operation> finish(Accepted accepted, Duration limit) {
        return withShare(_ -> {}).finishWithProgress(accepted, limit);
    }

    /// Works as [#finish], and reports the operation's progress as that of the step.
    public Optional<Operation> finishWithProgress(Accepted accepted, Duration limit) {
        return accepted instanceof Accepted.Running(var operation)
                ? Optional.of(
                        new OperationWatch(server(), operation, this::tell).finish(limit, stopped))
                : Optional.empty();
    }

    private void tell(Operation operation) {
        try {
            operation.share().ifPresent(share);
        } catch (FailedException cancelled) {
            // Ignores the user's cancellation: the operation must still be cancelled and awaited.
        }
    }
}
