package dev.pileus.model.actions;

import dev.pileus.model.internal.maintenance.MaintenanceProgress;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.plan.internal.ReleasedForecasts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The progress of a running evacuation or restore for each instance, derived from one snapshot of
/// the cluster's state.
///
/// @param stages in the plan's order
public record PlanProgress(SequencedMap<InstanceKey, Stage> stages) {
    public PlanProgress {
        stages = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(stages));
    }

    /// The processing stage of one instance.
    public enum Stage {
        WAITING,
        STOPPING,
        MOVING,
        STARTING,
        DONE
    }

    /// Derives each instance's stage from the progress text of the member's operation and from the
    /// instance's state. Servers start on instances in order but may handle several at once, so an
    /// earlier instance counts as done only when it has moved, started or stopped as planned.
    public static PlanProgress of(Plan plan, ClusterImage image) {
        return MaintenanceProgress.of(ReleasedForecasts.decode(plan), image);
    }

    /// Returns the number of instances that the server has finished processing.
    public int done() {
        return (int) stages.values().stream().filter(Stage.DONE::equals).count();
    }
}
