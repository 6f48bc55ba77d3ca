package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the running instances that share a member's bridge, and that a plan parts. They no longer
/// reach each other by address or by name. Not thread-safe.
final class Neighbours {
    private final ClusterImage image;
    private final Map<InstanceKey, Departure> departures = new LinkedHashMap<>();

    private record Departure(Arrival expected, List<String> targets) {}

    Neighbours(ClusterImage image) {
        this.image = image;
    }

    void add(Arrival expected, List<String> targets) {
        departures.put(InstanceKey.of(expected.instance()), new Departure(expected, targets));
    }

    Stream<StartRisk> risks() {
        return departures.values().stream()
                .filter(one -> !one.expected().isHome())
                .map(one -> one.expected().instance().location())
                .distinct()
                .flatMap(source ->
                        byBridge(source).entrySet().stream()
                                .filter(one ->
                                        BridgeForwards.of(image, one.getKey())
                                                .filter(it -> !it.joined())
                                                .isPresent())
                                .flatMap(one -> parted(source, one.getKey(), one.getValue())));
    }

    private Map<String, List<InstanceKey>> byBridge(String member) {
        var found = new TreeMap<String, List<InstanceKey>>();
        for (var instance : image.instancesOn(member).stream().filter(Instance::isUp).toList()) {
            Attachment.onBridges(image, instance)
                    .map(Attachment::link)
                    .distinct()
                    .forEach(bridge ->
                            found.computeIfAbsent(bridge, _ -> new ArrayList<>())
                                    .add(InstanceKey.of(instance)));
        }
        return found;
    }

    private Stream<StartRisk> parted(String source, String bridge, List<InstanceKey> attached) {
        var leaving = attached.stream().filter(departures::containsKey).toList();
        var targets =
                leaving.stream()
                        .flatMap(key -> Stream.ofNullable(departures.get(key)))
                        .flatMap(one -> one.targets().stream())
                        .distinct()
                        .sorted()
                        .toList();
        boolean together =
                leaving.size() == attached.size() && (targets.size() == 1 || attached.size() == 1);
        var cause = Cause.possible(Hazard.NEIGHBOURS, bridge, source).inService();
        return Stream.of(new StartRisk(cause, leaving, targets))
                .filter(_ -> !leaving.isEmpty() && !together);
    }
}
