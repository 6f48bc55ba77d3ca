package dev.pileus.model.internal.effect;

import dev.pileus.model.change.PlannedChange;

/// A plan that adds to another one, whose effects it has too.
public interface PlanWrapper {

    PlannedChange draft();
}
