package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Cost;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.placement.PlacementForecast;
import dev.pileus.model.forecast.placement.PlacementGroupFilter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Ranks the members that can take the instances of an evacuated one. Each move counts towards the
/// later choices; use it for one plan only.
final class MoveTargets {
    private final String member;
    private final ApartRules apart;
    private final PlacementForecast placement;
    private final PlacementGroupFilter groups;
    private final Set<String> answering;
    private final Map<String, Integer> loads = new HashMap<>();
    private final Map<InstanceKey, String> chosen = new HashMap<>();

    MoveTargets(ClusterImage image, String member, ServerRules rules, ApartRules apart) {
        this.member = member;
        this.apart = apart;
        placement = new PlacementForecast(image, member, rules);
        groups = new PlacementGroupFilter(image);
        var work = OwnWork.of(image);
        answering =
                image.members().stream()
                        .filter(other -> !other.isSilent() && !other.reachability().hasFailed())
                        .map(MemberImage::name)
                        .filter(name -> !work.reserves(name))
                        .collect(Collectors.toSet());
        image.instances().forEach(instance -> loads.merge(instance.location(), 1, Integer::sum));
    }

    /// Returns the members that the server would consider, in its order, without those that do not
    /// answer or that other work is taking away.
    List<String> eligible(Instance instance) {
        return placement.eligibility(instance).names().stream()
                .filter(answering::contains)
                .toList();
    }

    /// Returns the members that can take all instances of a group: first those that keep replicas
    /// apart, and among equals those with the fewest instances.
    List<String> ranked(VolumeGroup group) {
        var first = group.instances().getFirst();
        var members = new ArrayList<>(eligible(first));
        for (var instance : group.instances()) {
            members.retainAll(Set.copyOf(allowed(instance)));
        }
        members.sort(Comparator.comparing(name -> loads.getOrDefault(name, 0)));
        for (var instance : group.instances().reversed()) {
            if (!apart.rules(instance).isEmpty()) {
                var costs = new HashMap<String, Cost>();
                members.forEach(name -> costs.put(name, cost(instance, name)));
                members.sort(Comparator.comparing(name -> costs.getOrDefault(name, Cost.NONE)));
            }
        }
        return members;
    }

    /// Applies LXD's placement group; allows no member if its rule is not known.
    private List<String> allowed(Instance instance) {

        return groups.isUnpredictable(instance)
                ? List.of()
                : groups.allowed(instance, eligible(instance));
    }

    void count(VolumeGroup group, String target) {
        for (var instance : group.instances()) {
            chosen.put(InstanceKey.of(instance), target);
            loads.merge(target, 1, Integer::sum);
            groups.count(instance, target);
        }
    }

    Cost cost(Instance instance, String target) {
        return apart.cost(instance, target, this::location);
    }

    /// Returns the member of a replica after the moves so far; empty for one that is still here.
    private String location(Instance replica) {
        return replica.location().equals(member)
                ? chosen.getOrDefault(InstanceKey.of(replica), "")
                : replica.location();
    }
}
