package dev.pileus.model.internal.effect;

import dev.pileus.model.store.ClusterImage;
import java.util.List;

/// A plan, or the task of a step, that states what it does to users.
public interface Affecting {

    /// Returns the effects in any order; does not block.
    List<Effect> effects(ClusterImage image);
}
