package dev.pileus.model.plan.internal;

import dev.pileus.model.internal.forecast.start.MaintenanceForecast;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.RemovalForecast;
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
