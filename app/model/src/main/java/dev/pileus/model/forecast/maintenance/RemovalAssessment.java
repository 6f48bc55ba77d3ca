package dev.pileus.model.forecast.maintenance;

import java.util.List;
import java.util.Optional;

/// The forecast of a removal, with what the released [RemovalForecast] has no component for.
///
/// @param removal omits the dependencies, and the risks and own moves of the evacuation
public record RemovalAssessment(
        RemovalForecast removal,
        Optional<MaintenanceForecast<EvacuationPlan>> evacuation,
        List<RemovalObstacle> dependencies) {
    public boolean isBlocked() {
        return !removal.obstacles().isEmpty() || !dependencies.isEmpty();
    }
}
