package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The instances of each member, after the arrivals so far. Not thread-safe.
final class Residents {
    private final Map<String, List<Instance>> before;
    private final Map<String, Map<InstanceKey, Resident>> now = new HashMap<>();

    record Resident(Instance instance, boolean runs) {
        String title() {
            return InstanceKey.of(instance).title();
        }
    }

    Residents(Map<String, List<Instance>> before) {
        this.before = before;
    }

    /// Returns the other instances on the target.
    Stream<Resident> beside(Arrival arrival) {
        var own = InstanceKey.of(arrival.instance());
        return on(arrival.target()).entrySet().stream()
                .filter(one -> !one.getKey().equals(own))
                .map(Map.Entry::getValue);
    }

    void add(Arrival arrival) {
        var instance = arrival.instance();
        on(instance.location()).remove(InstanceKey.of(instance));
        on(arrival.target()).put(InstanceKey.of(instance), new Resident(instance, arrival.runs()));
    }

    private Map<InstanceKey, Resident> on(String member) {
        return now.computeIfAbsent(
                member,
                _ -> {
                    var all = new LinkedHashMap<InstanceKey, Resident>();
                    before.getOrDefault(member, List.of())
                            .forEach(one ->
                                    all.put(InstanceKey.of(one), new Resident(one, one.isUp())));
                    return all;
                });
    }
}
