package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.PlacementForecast;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartForecast.Prospect;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/// Corrects the forecasts of an evacuation for the copies and starts that fail on the targets. Use
/// it for one plan only.
final class EvacuationStarts {
    private final ClusterImage image;
    private final ServerRules rules;
    private final StartForecast starts;
    private final PlacementForecast placement;
    private boolean failed;

    /// Whether an instance may not have arrived, which changes the targets of the later ones.
    private boolean shifted;

    EvacuationStarts(ClusterImage image, String member, ServerRules rules) {
        this.image = image;
        this.rules = rules;
        starts = new StartForecast(image);
        placement = new PlacementForecast(image, member, rules);
    }

    /// Returns the forecasts for all instances, those of the console's own moves first.
    List<InstanceForecast> correct(
            List<PlannedMove> moves, List<InstanceForecast> own, List<InstanceForecast> byServer) {
        var prospects = new MoveProspects(starts, moves);
        var corrected = new ArrayList<InstanceForecast>();
        for (var forecast : own) {
            var result = forecast.with(prospects.impact(forecast.key(), forecast.meanwhile()));
            corrected.add(
                    prospects.stays(forecast.key())
                            ? result.goingTo(new Destination.StaysHere())
                            : result);
        }
        if (prospects.anyStays()) {
            // The server's operation is not begun.
            for (var forecast : byServer) {
                var impact = forecast.running() ? UserImpact.LEFT_RUNNING : UserImpact.WAS_STOPPED;
                corrected.add(forecast.goingTo(new Destination.NotReached()).with(impact));
            }
            return corrected;
        }
        for (var forecast : byServer) {
            corrected.add(correct(forecast, image.instance(forecast.key()).orElseThrow()));
        }
        boolean fails = starts.risks().stream().anyMatch(StartRisk::isCertain);
        // No restore follows a failed evacuation.
        corrected.replaceAll(one ->
                fails
                                && !image.capabilities().instances().resumesAfterFailedMove()
                                && one.meanwhile() == UserImpact.STOPPED_UNTIL_RESTORE
                        ? one.with(UserImpact.STOPPED_BY_FAILURE)
                        : one);
        return corrected;
    }

    List<StartRisk> risks() {
        return starts.risks();
    }

    private InstanceForecast correct(InstanceForecast planned, Instance instance) {
        var one = shifted ? widened(planned, instance) : planned;
        var targets =
                one.action().moves() && one.destination() instanceof Destination.NotPredictable
                        ? placement.eligibility(instance).names()
                        : one.destination().targets();
        var prospect = starts.add(instance, targets, ArrivalMode.of(one.meanwhile()));
        if (failed && one.meanwhile() != UserImpact.DELETED) {
            return one.goingTo(new Destination.NotReached())
                    .with(
                            EvacuationSimulation.afterFailure(
                                    instance, one.action(), rules.goesOnAfterFailure()));
        }
        failed |= prospect.fails() && !rules.migratesAfterFailedStart();
        shifted |= prospect.mayStay();
        var result = one.with(starts.impact(instance, prospect, one.meanwhile()));
        return prospect == Prospect.COPY_FAILS
                ? result.goingTo(new Destination.StaysHere())
                : result;
    }

    private InstanceForecast widened(InstanceForecast one, Instance instance) {
        if (one.destination().targets().isEmpty() || one.scriptlet().isPresent()) {
            return one;
        }
        var targets = new LinkedHashSet<>(one.destination().targets());
        targets.addAll(placement.eligibility(instance).names());
        return targets.size() == 1 ? one : one.goingTo(new Destination.OneOf(List.copyOf(targets)));
    }
}
