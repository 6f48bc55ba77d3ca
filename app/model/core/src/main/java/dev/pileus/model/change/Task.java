package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import java.util.List;

/// The requests of a step. Implemented by records, so that equal plans are equal.
public interface Task {
    /// Sends the requests and blocks until they have completed.
    ///
    /// @throws dev.pileus.client.ClientException if a request fails or is rejected
    /// @throws StepPlan.FailedException if the server accepted a request but could not complete it
    void run(StepContext context);

    /// Returns what the task does to users, which its plan includes in [PlannedChange#effects].
    default List<Effect> effects(ClusterImage image) {
        return List.of();
    }
}
