package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The paths, interfaces and addresses of each host that running instances use, and that therefore
/// exist there. Not thread-safe.
final class HostUsage {
    private final Map<String, List<Instance>> residents;
    private final Map<String, Set<String>> used = new HashMap<>();

    HostUsage(Map<String, List<Instance>> residents) {
        this.residents = residents;
    }

    boolean includes(String member, String resource) {
        return used.computeIfAbsent(member, this::usedOn).contains(resource);
    }

    private Set<String> usedOn(String member) {
        return residents.getOrDefault(member, List.of()).stream()
                .filter(Instance::isUp)
                .flatMap(Arrival.Device::of)
                .filter(Arrival.Device::isRequired)
                .flatMap(device -> Stream.of(device.hostResource(), device.sharedParent()))
                .filter(resource -> !resource.isEmpty())
                .collect(Collectors.toSet());
    }
}
