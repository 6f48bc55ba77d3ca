package dev.pileus.model.request;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;

/// A request of any kind. It holds only names and values, so it can be planned again whenever the
/// cluster's state changes. Unlike [ChangeRequest] it is open.
public interface Plannable {
    /// Returns what the request changes or creates.
    Subject subject();

    /// Computes the plan to show and run, without asking a server. It has an obstacle if the client
    /// lacks a right that it needs, or if it conflicts with a rolling maintenance or a repair.
    default PlannedChange plan(ClusterImage image, PlanningContext context) {
        return Requests.plan(this, Contexts.facts(image, context));
    }

    /// Computes the plan without the obstacles that [#plan] adds. For previews only; run the result
    /// of [#plan].
    PlannedChange draft(ClusterImage image, PlanningContext context);

    /// Returns whether servers always refuse the request to a client that is restricted to
    /// projects.
    default boolean needsAdministrator() {
        return false;
    }

    /// Returns whether a new plan after a failure holds only what is left to do. Otherwise a retry
    /// must run the first plan again and skip its completed steps.
    default boolean plansRemainder() {
        return false;
    }
}
