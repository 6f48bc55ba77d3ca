/// Predicts an evacuation, a restore and a removal of a member, and decides whether its host may be
/// rebooted. Each forecast is a value that is computed from one cluster image. Start with
/// [EvacuationForecast] and [MemberVerdict].
@NullMarked
package dev.pileus.model.forecast.maintenance;

import org.jspecify.annotations.NullMarked;
