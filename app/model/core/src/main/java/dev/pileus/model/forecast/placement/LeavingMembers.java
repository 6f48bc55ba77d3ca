package dev.pileus.model.forecast.placement;

import dev.pileus.model.cluster.ClusterImage;
import java.util.List;

/// The members that one plan evacuates together. A forecast sends no instance to any of them,
/// although those whose turn has not come are still online.
public record LeavingMembers(List<String> names) {
    private static final LeavingMembers NONE = new LeavingMembers(List.of());

    public LeavingMembers {
        names = List.copyOf(names);
    }

    /// Returns those that the planner has added to an image; none for a plan of one member.
    public static LeavingMembers in(ClusterImage image) {
        return image.observations().get(LeavingMembers.class).orElse(NONE);
    }

    public boolean includes(String member) {
        return names.contains(member);
    }
}
