package dev.pileus.model.cluster.state;

import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import java.util.List;

/// Finds what a member is busy with.
public final class MemberOperations {
    private MemberOperations() {}

    /// Returns the unfinished operations on a member, except token operations, which wait for a
    /// client.
    public static List<Operation> unfinished(ClusterImage image, String member) {
        return image.operations().stream()
                .filter(operation -> operation.location().equals(member))
                .filter(operation -> !operation.isFinished())
                .filter(operation -> !operation.operationClass().equals(Operation.CLASS_TOKEN))
                .toList();
    }
}
