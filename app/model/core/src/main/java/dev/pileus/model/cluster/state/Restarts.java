package dev.pileus.model.cluster.state;

import dev.pileus.model.cluster.ClusterImage;
import java.util.Set;

/// The evacuated members whose host or daemon was seen to restart during this maintenance.
public record Restarts(Set<String> members) {
    public Restarts {
        members = Set.copyOf(members);
    }

    public static Restarts in(ClusterImage image) {
        return image.observations().get(Restarts.class).orElse(new Restarts(Set.of()));
    }
}
