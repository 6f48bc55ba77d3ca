package dev.pileus.model.planfile;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.text.Messages;
import java.util.ServiceLoader;

/// Saves and reopens plans from the planner's facts. Its implementation is loaded as a service,
/// since no public signature of the released package may name them.
public interface PlanFiles {
    PlanFiles INSTANCE =
            ServiceLoader.load(PlanFiles.class, PlanFiles.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();

    /// Implements [SavedPlan#of].
    SavedPlan save(Plannable request, PlanFacts facts, PlannedCluster cluster, Messages messages)
            throws PlanFileException;

    /// Implements [PlanApplication#plan].
    ReopenedPlan reopen(PlanApplication application, PlanFacts facts, Messages messages);
}
