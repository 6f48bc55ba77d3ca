package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.List;

/// A change that the user wants: a record of names and values, which a plan file can hold. It has
/// no default methods, so that every kind decides each question. None of them asks a server.
public interface PlanRequest {
    /// Returns what the request changes or creates.
    Subject subject();

    /// Returns what must be read, besides the cached state, before the request is planned.
    List<Need<?>> needs(ClusterImage image);

    /// Returns what any step touches. [Planner] derives all guards from it.
    Footprint touches(PlanFacts facts);

    /// Computes the plan without guards. For previews only; run the result of [Planner#plan].
    PlannedChange draft(PlanFacts facts);

    /// Returns whether a new plan after a failure holds only what is left to do. Otherwise a retry
    /// must run the first plan again and skip its completed steps.
    boolean plansRemainder();
}
