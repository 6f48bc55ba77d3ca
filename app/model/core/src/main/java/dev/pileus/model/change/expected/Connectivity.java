package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a running instance is reached at one moment.
///
/// @param reports false for a virtual machine whose agent does not answer
/// @param addresses the global addresses of each NIC that has any, as the guest reports them
/// @param ports the published ports that lead to it
record Connectivity(
        Instance instance,
        boolean reports,
        Map<String, List<String>> addresses,
        List<PublishedPort> ports) {
    Connectivity {
        addresses = Map.copyOf(addresses);
        ports = List.copyOf(ports);
    }

    static Connectivity read(Instance instance, Reading reading) {
        var nics = PublishedPort.devices(instance, "nic").toList();
        if (nics.isEmpty()) {
            return new Connectivity(
                    instance, true, Map.of(), PublishedPort.to(instance, Set.of(), reading));
        }
        var state = new InstanceReads(reading).state(InstanceKey.of(instance));
        boolean reports = !instance.isVirtualMachine() || state.processes() > 0;
        var held = new HashSet<String>();
        addresses(state, _ -> true).values().forEach(held::addAll);
        for (var nic : nics) {
            Stream.of("ipv4.address", "ipv6.address")
                    .map(key -> nic.getOrDefault(key, "").replaceFirst("/.*", ""))
                    .filter(address -> !address.isEmpty())
                    .forEach(address -> held.add(IpLiterals.normalized(address)));
        }
        return new Connectivity(
                instance,
                reports,
                reports ? addresses(state, one -> isNic(one, instance, nics)) : Map.of(),
                PublishedPort.to(instance, held, reading));
    }

    /// Returns false for an interface that the guest has made, such as a bridge for containers.
    private static boolean isNic(
            InstanceState.Interface one, Instance instance, List<Map<String, String>> nics) {
        return !one.hostName().isEmpty()
                || Stream.concat(
                                instance.config().values().stream(),
                                nics.stream().map(nic -> nic.getOrDefault("hwaddr", "")))
                        .anyMatch(
                                value -> !value.isEmpty() && value.equalsIgnoreCase(one.hwaddr()));
    }

    private static Map<String, List<String>> addresses(
            InstanceState state, Predicate<InstanceState.Interface> chosen) {
        var byName = new HashMap<String, List<String>>();
        state.network()
                .forEach((name, one) -> {
                    var global =
                            one.addresses().stream()
                                    .filter(address -> address.scope().equals("global"))
                                    .map(address -> IpLiterals.normalized(address.address()))
                                    .toList();
                    if (chosen.test(one) && !global.isEmpty()) {
                        byName.put(name, global);
                    }
                });
        return byName;
    }

    /// Returns what has been lost since `before`; empty if nothing.
    ///
    /// @param announced whether the plan has announced the loss of a listen address
    Optional<ResultFinding> loss(Connectivity before, Predicate<String> announced, Reading now) {
        var lost =
                before.ports.stream()
                        .filter(port -> ports.stream().noneMatch(port::isSameEntrance))
                        .filter(port -> !port.isAnnounced(announced))
                        .toList();
        // The new member may publish the same port, to an address that the guest has yet to take.
        var targets = lost.stream().map(PublishedPort::target).collect(Collectors.toSet());
        var waiting = PublishedPort.to(instance, targets, now);
        var left =
                lost.stream()
                        .filter(port -> port.isOutOfReach(instance))
                        .filter(port -> waiting.stream().noneMatch(port::isSameEntrance))
                        .toList();
        if (!left.isEmpty()) {
            var member = left.getFirst().member();
            return Optional.of(
                    ResultFinding.differs(
                            Phrase.of(
                                    "readback.port.left",
                                    names(left),
                                    title(),
                                    member,
                                    instance.location()),
                            Phrase.of(
                                    "readback.port.left.remedy",
                                    title(),
                                    member,
                                    instance.location())));
        }
        return lostAddress(before)
                .or(() -> lost.stream().findFirst().map(port -> lostTarget(port, lost)));
    }

    /// Asks each NIC for an IPv4 address if it had one, since an IPv6 address comes without DHCP.
    /// The guest may have renamed a NIC, so nothing is lost while as many have an address.
    private Optional<ResultFinding> lostAddress(Connectivity before) {
        for (var nic : new TreeMap<>(before.addresses).entrySet()) {
            var had = Collections.min(nic.getValue(), Comparator.comparing(Connectivity::isIpv6));
            var holders = holdersOfOneLike(had);
            if (!holders.contains(nic.getKey())
                    && holders.size() < before.holdersOfOneLike(had).size()) {
                return Optional.of(
                        missing(
                                Phrase.of("readback.address", title(), had, nic.getKey()),
                                Phrase.of("readback.address.remedy")));
            }
        }
        return Optional.empty();
    }

    private ResultFinding lostTarget(PublishedPort first, List<PublishedPort> lost) {
        return missing(
                Phrase.of("readback.port.target", names(lost), title(), first.target()),
                Phrase.of("readback.port.target.remedy"));
    }

    /// Returns the finding for an address that the guest may still take.
    private ResultFinding missing(Phrase text, Phrase remedy) {
        var unknown =
                ResultFinding.notConfirmed(
                        Phrase.of("readback.address.unknown", title()),
                        Phrase.of("readback.address.noAgent"));
        return (reports ? ResultFinding.differs(text, remedy) : unknown).soFar();
    }

    private List<String> holdersOfOneLike(String other) {
        return addresses.entrySet().stream()
                .filter(nic ->
                        nic.getValue().stream().anyMatch(one -> isIpv6(one) == isIpv6(other)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isIpv6(String address) {
        return address.contains(":");
    }

    /// Returns a note if proxy devices listen on another member than `before`.
    Optional<ResultFinding> movedProxies(Connectivity before, Predicate<String> announced) {
        var proxies =
                before.ports.stream()
                        .filter(port -> port.isProxy() && !port.isAnnounced(announced))
                        .toList();
        var from = before.instance.location();
        return proxies.isEmpty() || from.equals(instance.location())
                ? Optional.empty()
                : Optional.of(
                        ResultFinding.noted(
                                Phrase.of(
                                        "readback.port.proxy",
                                        names(proxies),
                                        title(),
                                        from,
                                        instance.location())));
    }

    private String title() {
        return InstanceKey.of(instance).title();
    }

    private static Phrase names(List<PublishedPort> ports) {
        return Phrase.firstOf(
                ports.stream().map(PublishedPort::title).distinct().toList(), 5, ", ");
    }
}
