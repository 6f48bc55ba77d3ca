package dev.pileus.model.change;

import dev.pileus.client.ServerApi;
import java.util.function.DoubleConsumer;

/// The task of a step that needs more than the server: it waits for an operation, can be cancelled,
/// or reports progress or findings.
public interface ContextTask extends StepPlan.Task {
    /// Sends the requests and blocks until they have completed; throws as any task does.
    void run(StepContext context);

    @Override
    default void run(ServerApi server) {
        run(server, _ -> {});
    }

    @Override
    default void run(ServerApi server, DoubleConsumer share) {
        run(ReleasedTasks.context(server).withShare(share));
    }
}
