package dev.pileus.model.internal.network;

import dev.pileus.api.Network;
import dev.pileus.base.internal.IpLiterals;
import dev.pileus.model.internal.network.acl.AttachedNic;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Published ports of a forward or load balancer, with their targets.
///
/// @param protocol empty for a forward's default target, which receives what no port matches
/// @param ports a list such as `80,8000-8010`
public record PortRoute(NetworkItem.Id owner, String protocol, String ports, List<Target> targets) {
    public PortRoute {
        targets = List.copyOf(targets);
    }

    /// An address that receives the traffic.
    ///
    /// @param backend empty for a forward
    public record Target(String backend, String address, String ports) {}

    /// Creates the route of a port. A target without ports of its own gets the listen ports.
    public static PortRoute of(NetworkItem.Id owner, JsonFields port, List<JsonFields> targets) {
        var ports = port.get("listen_port");
        return new PortRoute(
                owner,
                port.get("protocol"),
                ports,
                targets.stream()
                        .map(one ->
                                new Target(
                                        one.get("name"),
                                        IpLiterals.normalized(one.get("target_address")),
                                        one.texts().getOrDefault("target_port", ports)))
                        .toList());
    }

    /// Returns the cached routes of a network.
    public static List<PortRoute> on(Network network, ClusterImage image) {
        return Stream.<ListenerKind<?, ?>>of(ForwardKind.INSTANCE, LoadBalancerKind.INSTANCE)
                .flatMap(kind ->
                        kind.on(network, image).stream()
                                .flatMap(item -> kind.routes(item).stream()))
                .toList();
    }

    boolean isDefault() {
        return protocol.isEmpty() && ports.isEmpty();
    }

    /// Returns a text such as `192.0.2.1:53/udp`.
    public Phrase publishedAt() {
        var host = owner.name().contains(":") ? "[" + owner.name() + "]" : owner.name();
        return owner.withMember(
                host
                        + ":"
                        + (isDefault()
                                ? "*"
                                : protocol.equals("tcp") ? ports : ports + "/" + protocol));
    }

    /// Returns a text such as `web-1, web-2 · port 8443`.
    public Phrase leadsTo(AddressBook book) {
        var byPorts =
                targets.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Target::ports,
                                        LinkedHashMap::new,
                                        Collectors.mapping(
                                                one ->
                                                        book.holder(one.address(), owner.member())
                                                                .map(AttachedNic::title)
                                                                .orElse(one.address()),
                                                Collectors.joining(", "))));
        return new Phrase.Joined(
                "; ",
                byPorts.entrySet().stream()
                        .map(group ->
                                isDefault()
                                        ? Phrase.of("networks.leads.rest", group.getValue())
                                        : Phrase.of(
                                                "networks.leads.port",
                                                group.getValue(),
                                                group.getKey()))
                        .toList());
    }

    /// Returns the route to one of the targets.
    public PortRoute to(Target target) {
        return new PortRoute(owner, protocol, ports, List.of(target));
    }
}
