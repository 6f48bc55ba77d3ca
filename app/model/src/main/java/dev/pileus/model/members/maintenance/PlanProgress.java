package dev.pileus.model.members.maintenance;

import dev.pileus.model.cluster.InstanceKey;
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

    /// Returns the number of instances that the server has finished processing.
    public int done() {
        return (int) stages.values().stream().filter(Stage.DONE::equals).count();
    }
}
