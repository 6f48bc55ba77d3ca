package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.placement.Uncertainty;
import java.util.List;
import java.util.stream.Collectors;

/// Merges the simulations of an evacuation for each order of projects, since the server's order is
/// unknown.
final class MergedForecasts {
    private MergedForecasts() {}

    /// Returns the forecasts of the first simulation, with each instance's possible targets
    /// extended by those of the other simulations.
    static List<InstanceForecast> of(ClusterImage image, List<List<InstanceForecast>> runs) {
        if (runs.size() == 1) {
            return runs.getFirst();
        }
        var byInstance =
                runs.stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(InstanceForecast::key));
        boolean scripted =
                runs.stream().flatMap(List::stream).anyMatch(one -> one.scriptlet().isPresent());
        return runs.getFirst().stream()
                .map(one -> {
                    var all = byInstance.getOrDefault(one.key(), List.of());
                    return scripted ? scripted(image, one, all) : widened(image, one, all);
                })
                .toList();
    }

    private static InstanceForecast widened(
            ClusterImage image, InstanceForecast one, List<InstanceForecast> all) {
        var targets =
                all.stream()
                        .flatMap(other -> other.destination().targets().stream())
                        .collect(Collectors.toSet());
        return targets.size() <= 1 || one.destination().targets().isEmpty()
                ? one
                : one.goingTo(
                        new Destination.OneOf(
                                image.memberNames().stream().filter(targets::contains).toList()));
    }

    private static InstanceForecast scripted(
            ClusterImage image, InstanceForecast one, List<InstanceForecast> all) {
        var here = one.destination();
        if (all.stream().allMatch(other -> other.destination().equals(here))) {
            return one;
        }
        if (here instanceof Destination.ScriptletFails) {
            boolean passes = all.stream().anyMatch(it -> !it.destination().targets().isEmpty());
            return passes ? one.doubted(Uncertainty.PROJECT_ORDER) : one;
        }
        if (all.stream().allMatch(other -> isExhaustive(other.destination()))) {
            return widened(image, one, all).doubted(Uncertainty.PROJECT_ORDER);
        }
        var scripted = all.stream().filter(other -> other.scriptlet().isPresent()).toList();
        if (scripted.isEmpty()) {
            return one;
        }
        if (!here.targets().isEmpty() && all.stream().noneMatch(MergedForecasts::stays)) {
            return one.goingTo(new Destination.Probably(here.targets().getFirst()))
                    .doubted(Uncertainty.PROJECT_ORDER);
        }
        var shown = scripted.stream().filter(MergedForecasts::stays).findFirst();
        return shown.orElse(scripted.getFirst()).unpredictable().doubted(Uncertainty.PROJECT_ORDER);
    }

    private static boolean isExhaustive(Destination destination) {
        return destination instanceof Destination.MovesTo
                || destination instanceof Destination.OneOf;
    }

    private static boolean stays(InstanceForecast one) {
        return one.destination() instanceof Destination.ScriptletFails
                || one.destination() instanceof Destination.NotReached;
    }
}
