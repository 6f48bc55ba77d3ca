package dev.pileus.model.networks;

import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.networks.acl.PortAccess;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        return owner.withMember(address());
    }

    private String address() {
        var host = owner.name().contains(":") ? "[" + owner.name() + "]" : owner.name();
        return host
                + ":"
                + (isDefault() ? "*" : protocol.equals("tcp") ? ports : ports + "/" + protocol);
    }

    /// Returns the outage if the new routes lack some of these ports. It is certain if they lack
    /// all, and have no default target.
    Optional<Effect> closure(List<PortRoute> after) {
        var closed = PortAccess.ports(ports);
        after.stream()
                .filter(route -> route.protocol.equals(protocol) && !route.targets.isEmpty())
                .forEach(route -> closed.andNot(PortAccess.ports(route.ports)));
        boolean caught = after.stream().anyMatch(PortRoute::isDefault);
        if (targets.isEmpty() || (isDefault() ? caught : closed.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(outage().certainIf(!caught && closed.equals(PortAccess.ports(ports))));
    }

    Effect outage() {
        return Effect.of(Effect.Kind.DOWN, affected(), "effect.silent");
    }

    Affected affected() {
        return Affected.Type.PORT.named(address());
    }

    /// Returns whether the ACLs let connections reach a target; see [PortAccess#of].
    PortAccess access(
            Target target, AttachedNic nic, ClusterImage image, Map<Subject, Record> edited) {
        return PortAccess.of(
                nic,
                protocol,
                new PortAccess.Destination(owner.name(), ports),
                new PortAccess.Destination(target.address(), target.ports()),
                image,
                edited);
    }

    /// Returns whether the listen address is that of a member's API.
    boolean listensAt(MemberImage member) {
        return hostOf(member).equals(owner.name());
    }

    /// Returns the address or host name of a member's API, without the port.
    public static String hostOf(MemberImage member) {
        var host = member.member().url().replaceAll("https://|[\\[\\]]|:\\d+$", "");
        return IpLiterals.normalized(host);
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
