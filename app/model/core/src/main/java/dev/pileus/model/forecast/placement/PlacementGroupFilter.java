package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.cluster.state.PlacementGroups.Name;
import dev.pileus.model.cluster.state.PlacementGroups.Rule;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Narrows the targets of an evacuated instance by its placement group, as LXD's `placement.Filter`
/// does. Not thread-safe.
public final class PlacementGroupFilter {
    private final ClusterImage image;
    private final boolean supported;

    /// The number of instances of each group, by member.
    private final Map<Name, Map<String, Integer>> counts = new HashMap<>();

    public PlacementGroupFilter(ClusterImage image) {
        this.image = image;
        supported = image.capabilities().placement().hasPlacementGroups();
        if (supported) {
            image.instances().forEach(one -> count(one, one.location()));
        }
    }

    Optional<Name> group(Instance instance) {
        return supported ? Name.of(instance) : Optional.empty();
    }

    Optional<Rule> rule(Instance instance) {
        return group(instance).flatMap(name -> PlacementGroups.rule(image, name));
    }

    /// Returns whether the instance has a group whose choice cannot be predicted: its rule is not
    /// known, or it gathers on the fullest member and several are as full.
    public boolean isUnpredictable(Instance instance) {
        return group(instance).isPresent()
                && rule(instance)
                        .filter(rule -> rule.spreads() || fullest(peers(instance)).size() <= 1)
                        .isEmpty();
    }

    public void count(Instance instance, String member) {
        group(instance)
                .ifPresent(name ->
                        counts.computeIfAbsent(name, _ -> new HashMap<>())
                                .merge(member, 1, Integer::sum));
    }

    /// Returns the candidates that the instance's group allows; all if no rule is known.
    public List<String> allowed(Instance instance, List<String> candidates) {
        return rule(instance)
                .map(rule -> allowed(rule, peers(instance), candidates))
                .orElse(candidates);
    }

    private static List<String> allowed(
            Rule rule, Map<String, Integer> peers, List<String> candidates) {
        if (rule.spreads()) {
            int most =
                    rule.strict()
                            ? 0
                            : candidates.stream()
                                    .mapToInt(one -> peers.getOrDefault(one, 0))
                                    .min()
                                    .orElse(0);
            return candidates.stream().filter(one -> peers.getOrDefault(one, 0) <= most).toList();
        }
        var preferred = candidates.stream().filter(fullest(peers)::contains).toList();
        return peers.isEmpty() || (preferred.isEmpty() && !rule.strict()) ? candidates : preferred;
    }

    /// Returns the counts of the instance's group without its own member, which is being emptied.
    private Map<String, Integer> peers(Instance instance) {
        var peers = new HashMap<>(group(instance).map(counts::get).orElse(Map.of()));
        peers.remove(instance.location());
        return peers;
    }

    private static Set<String> fullest(Map<String, Integer> peers) {
        int most = peers.values().stream().max(Comparator.naturalOrder()).orElse(0);
        return peers.entrySet().stream()
                .filter(one -> one.getValue() == most)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
