package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Cost;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/// Warns of the rules that an evacuation breaks, since no better target exists or the server
/// chooses it.
record ReplicaSharing(ClusterImage image, ApartRules apart, MoveTargets places) {
    /// Returns a risk for each replica that may join another on its target, or in a failure domain
    /// although there is a better one.
    List<StartRisk> risks(List<InstanceForecast> forecasts) {
        var targets =
                forecasts.stream()
                        .filter(forecast -> !apart.rules(instance(forecast)).isEmpty())
                        .collect(Collectors.toMap(InstanceForecast::key, this::targets));
        var risks = new ArrayList<StartRisk>();
        for (var forecast : forecasts) {
            var possible = targets.getOrDefault(forecast.key(), List.of());
            if (possible.isEmpty()) {
                continue;
            }
            var instance = instance(forecast);
            var taken = new HashSet<String>();
            for (var other : apart.siblings(instance)) {
                taken.addAll(
                        targets.getOrDefault(InstanceKey.of(other), List.of(other.location())));
            }
            var shared = possible.stream().filter(taken::contains).toList();
            var members = shared.isEmpty() ? worse(instance, possible) : shared;
            if (!members.isEmpty()) {
                var hazard = shared.isEmpty() ? Hazard.SHARES_DOMAIN : Hazard.SHARES_MEMBER;
                var service = apart.rules(instance).getFirst().title();
                risks.add(StartRisk.ofReplicas(hazard, service, List.of(forecast.key()), members));
            }
        }
        return risks;
    }

    private List<String> worse(Instance instance, List<String> targets) {
        var best =
                places.eligible(instance).stream()
                        .map(name -> places.cost(instance, name))
                        .min(Cost::compareTo);
        return targets.stream()
                .filter(name ->
                        best.filter(cost -> cost.compareTo(places.cost(instance, name)) < 0)
                                .isPresent())
                .toList();
    }

    private List<String> targets(InstanceForecast forecast) {
        return forecast.destination() instanceof Destination.NotPredictable
                ? places.eligible(instance(forecast))
                : forecast.destination().targets();
    }

    private Instance instance(InstanceForecast forecast) {
        return image.instance(forecast.key()).orElseThrow();
    }
}
