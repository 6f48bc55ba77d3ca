package dev.pileus.model.internal.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.forecast.start.Arrival.Device;
import dev.pileus.model.internal.forecast.start.StartRisk.Cause;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the proxy devices whose listen address another instance holds on the target.
final class ProxyPortCheck implements StartCheck {
    private final Map<String, List<Instance>> residents;
    private final Map<String, Set<ProxyListener>> taken = new HashMap<>();

    ProxyPortCheck(Map<String, List<Instance>> residents) {
        this.residents = residents;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return addresses(arrival.devices()).findAny().isPresent();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return addresses(arrival.devices())
                .filter(address ->
                        taken(arrival.target()).stream().anyMatch(address::conflictsWith))
                .map(address -> Cause.certain("plan.start.port", address.text()));
    }

    @Override
    public void reserve(Arrival arrival) {
        addresses(arrival.devices()).forEach(address -> taken(arrival.target()).add(address));
    }

    private Set<ProxyListener> taken(String member) {
        return taken.computeIfAbsent(
                member,
                _ ->
                        residents.getOrDefault(member, List.of()).stream()
                                .filter(Instance::isUp)
                                .flatMap(one -> addresses(Device.of(one)))
                                .collect(Collectors.toCollection(HashSet::new)));
    }

    private static Stream<ProxyListener> addresses(Stream<Device> devices) {
        return devices.flatMap(device -> ProxyListener.of(device).stream());
    }
}
