package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.forecast.start.StartRisk;
import java.util.List;
import java.util.Optional;

/// The verdict about a member, with what the released [MemberVerdict] has no component for.
///
/// @param verdict its answers count the risks, but its grounds omit them
/// @param evacuation the forecast that the answer rests on; empty if none is needed or possible
public record RebootAssessment(
        MemberVerdict verdict,
        List<StartRisk> risks,
        Optional<MaintenanceForecast<EvacuationPlan>> evacuation) {}
