package dev.pileus.model.internal.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.base.internal.IpLiterals;
import dev.pileus.model.internal.readback.Reading;
import dev.pileus.model.internal.readback.ResultFinding;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// How a running instance is reached at one moment.
///
/// @param reports false for a virtual machine whose agent does not answer
/// @param addresses the global addresses of its NICs, as the guest reports them
/// @param ports the published ports that lead to it
record Connectivity(
        Instance instance, boolean reports, List<String> addresses, List<PublishedPort> ports) {
    Connectivity {
        addresses = List.copyOf(addresses);
        ports = List.copyOf(ports);
    }

    static Connectivity read(Instance instance, Reading reading) {
        var nics = PublishedPort.devices(instance, "nic").toList();
        if (nics.isEmpty()) {
            return new Connectivity(
                    instance, true, List.of(), PublishedPort.to(instance, Set.of(), reading));
        }
        var state = new InstanceReads(reading).state(InstanceKey.of(instance));
        boolean reports = !instance.isVirtualMachine() || state.processes() > 0;
        var held = new HashSet<>(addresses(state, _ -> true));
        for (var nic : nics) {
            Stream.of("ipv4.address", "ipv6.address")
                    .map(key -> nic.getOrDefault(key, "").replaceFirst("/.*", ""))
                    .filter(address -> !address.isEmpty())
                    .forEach(address -> held.add(IpLiterals.normalized(address)));
        }
        return new Connectivity(
                instance,
                reports,
                reports ? addresses(state, one -> isNic(one, instance, nics)) : List.of(),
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

    private static List<String> addresses(
            InstanceState state, Predicate<InstanceState.Interface> chosen) {
        return state.network().values().stream()
                .filter(chosen)
                .flatMap(one -> one.addresses().stream())
                .filter(one -> one.scope().equals("global"))
                .map(one -> IpLiterals.normalized(one.address()))
                .toList();
    }

    /// Returns what has been lost since `before`; empty if nothing.
    ///
    /// @param announced whether the plan has announced the loss of a listen address
    Optional<ResultFinding> loss(Connectivity before, Predicate<String> announced) {
        var lost =
                before.ports.stream()
                        .filter(port -> ports.stream().noneMatch(port::isSameEntrance))
                        .filter(port -> !port.isAnnounced(announced))
                        .toList();
        var left = lost.stream().filter(port -> port.isOutOfReach(instance)).toList();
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

    /// Asks for an IPv4 address if there was one, since an IPv6 address comes without DHCP.
    private Optional<ResultFinding> lostAddress(Connectivity before) {
        return before.addresses.stream()
                .filter(address -> !isIpv6(address))
                .findFirst()
                .or(() -> before.addresses.stream().findFirst())
                .filter(address -> !hasAddressLike(address))
                .map(address ->
                        reports
                                ? ResultFinding.differs(
                                        Phrase.of("readback.address", title(), address),
                                        Phrase.of("readback.address.remedy"))
                                : ResultFinding.notConfirmed(
                                        Phrase.of("readback.address.unknown", title()),
                                        Phrase.of("readback.address.noAgent")))
                .map(ResultFinding::soFar);
    }

    private ResultFinding lostTarget(PublishedPort first, List<PublishedPort> lost) {
        var text = Phrase.of("readback.port.target", names(lost), title(), first.target());
        if (!reports) {
            return ResultFinding.notConfirmed(
                            Phrase.of("readback.address.unknown", title()),
                            Phrase.of("readback.address.noAgent"))
                    .soFar();
        }
        var finding = ResultFinding.differs(text, Phrase.of("readback.port.target.remedy"));
        return hasAddressLike(first.target()) ? finding : finding.soFar();
    }

    private boolean hasAddressLike(String other) {
        return addresses.stream().anyMatch(address -> isIpv6(address) == isIpv6(other));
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
