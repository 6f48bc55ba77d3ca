package dev.pileus.desktop.change;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.text.Remark;
import java.util.function.Consumer;

/// Saves the plan that a dialog shows as a file. For the FX thread.
@FunctionalInterface
public interface PlanSaver {
    /// Asks the user for a file name, and saves the request's plan there.
    ///
    /// @param result receives where the plan is, or why it was not saved; nothing if the user
    ///   cancels
    void save(PlanRequest request, PlanFacts facts, Consumer<Remark> result);
}
