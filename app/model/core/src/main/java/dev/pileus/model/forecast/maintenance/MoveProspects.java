package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartForecast.Prospect;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Predicts what becomes of the console's own moves. One that fails is taken back, and the later
/// replicas of its services do not move; all other moves are still made.
final class MoveProspects {
    private final Set<InstanceKey> staying = new HashSet<>();
    private final Set<InstanceKey> doubtful = new HashSet<>();
    private final Set<InstanceKey> unstartable = new HashSet<>();

    MoveProspects(StartForecast starts, List<PlannedMove> moves) {
        var failedServices = new HashSet<String>();
        for (var move : moves) {
            var prospect = starts.add(move);
            if (prospect.fails() || !Collections.disjoint(move.services(), failedServices)) {
                staying.addAll(move.instances());
                failedServices.addAll(move.services());
            } else if (prospect != Prospect.SUCCEEDS) {
                doubtful.addAll(move.instances());
            }
        }
        starts.risks().stream()
                .filter(risk -> risk.hazard() == Hazard.SETTING && risk.isCertain())
                .forEach(risk -> unstartable.addAll(risk.instances()));
    }

    boolean stays(InstanceKey instance) {
        return staying.contains(instance);
    }

    boolean anyStays() {
        return !staying.isEmpty();
    }

    /// Returns the effect on an instance, given the one that it has if all goes well.
    UserImpact impact(InstanceKey instance, UserImpact planned) {
        if (planned == UserImpact.WAS_STOPPED) {
            return planned;
        }
        if (stays(instance)) {
            return unstartable.contains(instance)
                    ? UserImpact.STOPPED_BY_FAILURE
                    : UserImpact.LEFT_RUNNING;
        }
        return doubtful.contains(instance) ? UserImpact.NOT_PREDICTABLE : planned;
    }
}
