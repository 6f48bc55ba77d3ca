package dev.pileus.model.cluster.operations;

import dev.pileus.model.cluster.operations.OperationWork.OperationProgress;
import dev.pileus.model.cluster.operations.OperationWork.OperationStage;
import java.time.Instant;

/// One row of the activity pane: an operation that runs or has just ended.
///
/// @param member the member that runs the operation; `none` on a standalone server
/// @param since the creation time, by the server's clock
/// @param cancellable whether the server would cancel it now
public record RunningOperation(
        String id,
        OperationWork work,
        String member,
        Instant since,
        OperationProgress progress,
        boolean cancellable,
        OperationStage stage) {}
