package dev.pileus.model.instances;

import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// Offers to start an instance that a plan has left down.
public final class StartRemedy {
    private StartRemedy() {}

    /// Returns the offer; empty unless the instance is still stopped.
    public static Optional<Effect.Remedy> of(InstanceKey key, ClusterImage image) {
        var start = InstanceRequest.ChangePower.start(List.of(key));
        return image.instance(key)
                .filter(PowerChange.Power.START::suits)
                .map(_ -> new Effect.Remedy(Phrase.of("readback.start"), start));
    }
}
