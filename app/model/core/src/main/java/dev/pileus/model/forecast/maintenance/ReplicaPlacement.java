package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Cost;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.PlacementForecast;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Chooses targets for the replicas on a member that is evacuated, and warns of the rules that the
/// evacuation breaks nevertheless. Use it for one plan only.
final class ReplicaPlacement {
    /// The effects that a move by the console has just as the server's.
    private static final Set<UserImpact> REPRODUCIBLE =
            Set.of(UserImpact.RESTARTS, UserImpact.STAYS_UP, UserImpact.WAS_STOPPED);

    private final ClusterImage image;
    private final String member;
    private final ServerRules rules;
    private final ApartRules apart;
    private final PlacementForecast placement;
    private final Map<InstanceKey, String> chosen = new HashMap<>();

    ReplicaPlacement(ClusterImage image, String member, ServerRules rules) {
        this.image = image;
        this.member = member;
        this.rules = rules;
        apart = ApartRules.of(image);
        placement = new PlacementForecast(image, member, rules);
    }

    /// Returns no move if the server keeps every rule. Otherwise returns one for each replica whose
    /// target matters, since every move changes the server's later choices.
    List<ReplicaMove> moves(List<InstanceForecast> byServer) {
        var movable = byServer.stream().filter(this::isMovable).toList();
        if (movable.stream()
                .noneMatch(one -> matters(instance(one), one.destination().targets()))) {
            return List.of();
        }
        var starts = new StartForecast(image);
        var loads = new HashMap<String, Integer>();
        image.instances().forEach(one -> loads.merge(one.location(), 1, Integer::sum));
        var moves = new ArrayList<ReplicaMove>();
        for (var one : movable) {
            var instance = instance(one);
            var eligible = eligible(instance);
            if (!matters(instance, eligible)) {
                continue;
            }
            var ranked =
                    eligible.stream()
                            .sorted(
                                    Comparator.comparing((String name) -> cost(instance, name))
                                            .thenComparing(name -> loads.getOrDefault(name, 0)))
                            .toList();
            for (var target : ranked) {
                if (starts.add(instance, List.of(target), ArrivalMode.of(one.meanwhile()))
                        == StartForecast.Prospect.SUCCEEDS) {
                    chosen.put(one.key(), target);
                    loads.merge(target, 1, Integer::sum);
                    boolean awaited =
                            one.running() && left(instance).stream().anyMatch(Instance::isUp);
                    moves.add(new ReplicaMove(one.key(), target, service(instance), awaited));
                    break;
                }
            }
        }
        return moves;
    }

    /// Leaves to the server what it places by a group that is no rule, and on LXD an instance with
    /// a cluster group, which a move to a named member would erase.
    private boolean isMovable(InstanceForecast one) {
        var instance = instance(one);
        var own = apart.rules(instance);
        return !own.isEmpty()
                && !one.destination().targets().isEmpty()
                && REPRODUCIBLE.contains(one.meanwhile())
                && one.action() != EvacuationAction.REFRESH_MIGRATE
                && !instance.ephemeral()
                && (rules.honoursGroup() || instance.volatileKey(Instance.CLUSTER_GROUP).isEmpty())
                && (instance.setting(PlacementGroups.KEY).isEmpty() || own.getLast().byServer());
    }

    /// Returns whether another replica is on the member, or was, or one of these targets is worse
    /// than an eligible member.
    private boolean matters(Instance instance, List<String> targets) {
        return apart.siblings(instance).stream().anyMatch(one -> one.location().equals(member))
                || !worse(instance, targets).isEmpty();
    }

    private List<String> worse(Instance instance, List<String> targets) {
        var best =
                eligible(instance).stream().map(name -> cost(instance, name)).min(Cost::compareTo);
        return targets.stream()
                .filter(name ->
                        best.filter(it -> it.compareTo(cost(instance, name)) < 0).isPresent())
                .toList();
    }

    /// Returns a risk for each replica that may join another on its target, or in a failure domain
    /// although there is a better one.
    List<StartRisk> sharing(List<InstanceForecast> forecasts, List<ReplicaMove> moves) {
        moves.forEach(move -> chosen.put(move.instance(), move.target()));
        var targets =
                forecasts.stream()
                        .filter(one -> !apart.rules(instance(one)).isEmpty())
                        .collect(Collectors.toMap(InstanceForecast::key, this::targets));
        var risks = new ArrayList<StartRisk>();
        for (var one : forecasts) {
            var possible = targets.getOrDefault(one.key(), List.of());
            if (possible.isEmpty()) {
                continue;
            }
            var instance = instance(one);
            var taken =
                    apart.siblings(instance).stream()
                            .flatMap(other ->
                                    targets
                                            .getOrDefault(
                                                    InstanceKey.of(other),
                                                    List.of(other.location()))
                                            .stream())
                            .collect(Collectors.toSet());
            var shared = possible.stream().filter(taken::contains).toList();
            var places = shared.isEmpty() ? worse(instance, possible) : shared;
            if (!places.isEmpty()) {
                var hazard = shared.isEmpty() ? Hazard.SHARES_DOMAIN : Hazard.SHARES_MEMBER;
                risks.add(
                        StartRisk.ofReplicas(
                                hazard, service(instance), List.of(one.key()), places));
            }
        }
        return risks;
    }

    private List<String> targets(InstanceForecast one) {
        return one.destination() instanceof Destination.NotPredictable
                ? eligible(instance(one))
                : one.destination().targets();
    }

    private List<String> eligible(Instance instance) {
        return placement.eligibility(instance).names().stream()
                .filter(name -> image.member(name).filter(MemberImage::answers).isPresent())
                .toList();
    }

    private Cost cost(Instance instance, String target) {
        return apart.cost(instance, target, this::location);
    }

    /// Returns the member of a replica after the moves so far; empty for one that is still here.
    private String location(Instance replica) {
        return replica.location().equals(member)
                ? chosen.getOrDefault(InstanceKey.of(replica), "")
                : replica.location();
    }

    private List<Instance> left(Instance instance) {
        return apart.siblings(instance).stream().filter(one -> location(one).isEmpty()).toList();
    }

    private String service(Instance instance) {
        return apart.rules(instance).getFirst().title();
    }

    private Instance instance(InstanceForecast forecast) {
        return image.instance(forecast.key()).orElseThrow();
    }
}
