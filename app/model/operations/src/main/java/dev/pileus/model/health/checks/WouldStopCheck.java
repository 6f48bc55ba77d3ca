package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.status.MobilityTexts;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Optional;

/// Finds instances that an evacuation stops, because a device ties them to their member.
final class WouldStopCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES, Part.POOLS, Part.NETWORKS, Part.PROJECTS)) {
            return;
        }
        var prediction = new InstancePrediction(run.image());
        var uncertain = new ArrayList<String>();
        for (var instance : run.instances()) {
            var reason = prediction.hindrance(instance).orElse(null);
            if (reason instanceof Reason.DeviceCannotMove) {
                run.found(
                        Severity.NOTE,
                        instance,
                        "health.wouldStop",
                        Phrase.of(
                                "health.wouldStop.evidence",
                                instance.location(),
                                MobilityTexts.of(Optional.of(reason))),
                        Phrase.of("health.wouldStop.advice"));
            } else if (reason instanceof Reason.DiskMayMove) {
                uncertain.add(InstanceKey.of(instance).title());
            }
        }
        if (!uncertain.isEmpty()) {
            run.couldNotCheck(Phrase.of("health.gap.poolKind", CheckRun.names(uncertain)));
        }
    }
}
