package dev.pileus.model.plan.internal.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.plan.internal.start.Arrival.Device;
import dev.pileus.model.plan.internal.start.StartRisk.Cause;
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
    private final Map<String, Set<String>> taken = new HashMap<>();

    ProxyPortCheck(Map<String, List<Instance>> residents) {
        this.residents = residents;
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return addresses(arrival.instance())
                .filter(address -> taken(arrival.target()).contains(address))
                .map(address -> Cause.certain("plan.start.port", address));
    }

    @Override
    public void reserve(Arrival arrival) {
        addresses(arrival.instance()).forEach(address -> taken(arrival.target()).add(address));
    }

    private Set<String> taken(String member) {
        return taken.computeIfAbsent(
                member,
                _ ->
                        residents.getOrDefault(member, List.of()).stream()
                                .filter(Instance::isUp)
                                .flatMap(ProxyPortCheck::addresses)
                                .collect(Collectors.toCollection(HashSet::new)));
    }

    /// Returns the TCP and UDP addresses on which the instance's proxies open a socket of the host.
    private static Stream<String> addresses(Instance instance) {
        return Device.of(instance)
                .filter(one -> one.type().equals("proxy") && !Flags.isOn(one.get("nat")))
                .filter(one -> one.get("bind").isEmpty() || one.get("bind").equals("host"))
                .map(one -> one.get("listen"))
                .filter(address -> !address.startsWith("unix:"));
    }
}
