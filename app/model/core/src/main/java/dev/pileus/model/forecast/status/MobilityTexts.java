package dev.pileus.model.forecast.status;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.start.Mobility;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Builds the text that says whether an instance can be migrated.
public final class MobilityTexts {
    private MobilityTexts() {}

    /// Returns the text for the instance table.
    ///
    /// @param hindrance what prevents the migration; empty if the instance can move
    public static Phrase of(Optional<Reason> hindrance) {
        return hindrance.map(Mobility::of).orElse(Phrase.of("views.movable.yes"));
    }

    /// Returns the text that says whether an instance can be migrated or, if its member is
    /// unreachable, whether it can be recovered on another member.
    public static Phrase of(ClusterImage image, Instance instance) {
        return new Mobility(image).of(instance);
    }
}
