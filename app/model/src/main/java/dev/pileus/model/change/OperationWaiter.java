package dev.pileus.model.change;

import dev.pileus.api.Operation;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.steps.ReleasedTasks;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/// Waits for the background operations that the steps of a plan start.
public final class OperationWaiter {

    private OperationWaiter() {}

    /// Waits for a background operation, and tries to cancel it if the user cancels the plan.
    ///
    /// @return the finished operation; empty if the request completed synchronously
    /// @throws FailedException if the operation fails, is cancelled, outlasts `limit`, or is no
    ///   longer known to the server
    public static Optional<Operation> finish(ServerApi server, Accepted accepted, Duration limit) {
        return finish(server, accepted, limit, _ -> {});
    }

    /// Waits for a background operation, tries to cancel it if the user cancels the plan, and
    /// passes the progress that the server reports (0 to 1) to `share`.
    public static Optional<Operation> finish(
            ServerApi server, Accepted accepted, Duration limit, DoubleConsumer share) {
        return ReleasedTasks.context(server).withShare(share).finishWithProgress(accepted, limit);
    }
}
