package dev.pileus.model.change;

/// A plan that adds to another one, whose effects it has too.
public interface PlanWrapper {

    PlannedChange draft();
}
