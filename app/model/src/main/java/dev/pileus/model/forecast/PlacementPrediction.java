package dev.pileus.model.forecast;

import dev.pileus.model.forecast.scriptlet.ScriptletVerdict;
import java.util.Optional;

/// The predicted target member of one instance.
///
/// @param scriptlet what the placement scriptlet does; empty if none is asked
public record PlacementPrediction(Destination destination, Optional<ScriptletVerdict> scriptlet) {
    public static PlacementPrediction unscripted(Destination destination) {
        return new PlacementPrediction(destination, Optional.empty());
    }
}
