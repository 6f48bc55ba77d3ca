package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import java.util.List;

/// A plan, or the task of a step, that states what it does to users.
public interface Affecting {

    /// Returns the effects in any order; does not block.
    List<Effect> effects(ClusterImage image);
}
