package dev.pileus.model.cluster.state;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Map;

/// What the window has found out about a cluster that cannot be read. An observation.
///
/// @param missingVoters those that keep the database from its quorum
/// @param respondingVoters the missing voters whose host shows any sign of life
/// @param recorded the instances that each member last held; only for naming them to the user
public record OutageFacts(
        List<String> missingVoters,
        List<String> respondingVoters,
        Map<String, List<InstanceKey>> recorded) {
    public static final OutageFacts NONE = new OutageFacts(List.of(), List.of(), Map.of());

    public OutageFacts {
        missingVoters = List.copyOf(missingVoters);
        respondingVoters = List.copyOf(respondingVoters);
        recorded = Map.copyOf(recorded);
    }

    public static OutageFacts of(ClusterImage image) {
        return image.observations().get(OutageFacts.class).orElse(NONE);
    }
}
