package dev.pileus.model.planfile;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.transfer.CrossClusterPlan;
import java.util.Optional;

/// Finds the transfer in a plan, for its questions and its exit status.
public final class Transfers {
    private Transfers() {}

    /// Returns the transfer that a plan, or the plan of a file, makes; empty for any other.
    public static Optional<CrossClusterPlan> in(PlannedChange plan) {
        var own = plan instanceof ReopenedPlan reopened ? reopened.current() : plan;
        return own instanceof CrossClusterPlan transfer ? Optional.of(transfer) : Optional.empty();
    }
}
