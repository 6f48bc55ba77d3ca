package dev.pileus.model.change;

import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.List;
import java.util.function.Function;

/// What comes after a change that has run: its undo, another follow-up, or a retry. It inherits the
/// footprint that the change had before it ran, and so passes the same guards. No plan file holds
/// it.
public record Sequel(
        Subject subject,
        Footprint footprint,
        Function<ClusterImage, ? extends PlannedChange> change)
        implements PlanRequest {
    public static Sequel of(Subject subject, Footprint footprint, FollowUp next) {
        return new Sequel(subject, next.isUndo() ? footprint.reversed() : footprint, next.change());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return footprint;
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return change.apply(facts.image());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
