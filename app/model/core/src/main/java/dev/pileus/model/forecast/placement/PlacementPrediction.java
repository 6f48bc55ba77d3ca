package dev.pileus.model.forecast.placement;

import dev.pileus.model.forecast.Destination;
import java.util.Optional;

/// The predicted target member of one instance.
///
/// @param scriptlet what the placement scriptlet does; empty if none is asked
public record PlacementPrediction(Destination destination, Optional<ScriptletVerdict> scriptlet) {
    public static PlacementPrediction unscripted(Destination destination) {
        return new PlacementPrediction(destination, Optional.empty());
    }
}
