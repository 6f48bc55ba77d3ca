package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.readback.Reading;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A port of a network forward, a load balancer or a proxy device. It is read from the server apart
/// from the forecasts, so that it shows their mistakes.
///
/// @param address the listen address
/// @param ports such as `80,443/tcp`; `*` for the default target of a forward
/// @param member the only member on which it works; empty for any
/// @param target the address that receives the traffic; empty for a proxy device
record PublishedPort(String address, String ports, String member, String target) {
    private static final Pattern LISTEN = Pattern.compile("(tcp|udp):\\[?(.*?)]?:([^:]+)");
    private static final Set<Integer> NOT_OFFERED =
            Set.of(
                    HttpURLConnection.HTTP_FORBIDDEN,
                    HttpURLConnection.HTTP_NOT_FOUND,
                    HttpURLConnection.HTTP_NOT_IMPLEMENTED);

    /// Returns the ports that lead to an instance, without those that the client may not see.
    ///
    /// @param addresses those that the instance has, or that its NICs reserve
    static List<PublishedPort> to(Instance instance, Set<String> addresses, Reading reading) {
        var project = instance.project();
        var forwarded =
                devices(instance, "nic")
                        .map(nic -> nic.getOrDefault("network", nic.getOrDefault("parent", "")))
                        .filter(network -> !network.isEmpty() && !addresses.isEmpty())
                        .flatMap(network ->
                                reading
                                        .shared(
                                                server -> on(server, project, network),
                                                project,
                                                network)
                                        .stream())
                        .filter(port -> addresses.contains(port.target));
        var proxied = devices(instance, "proxy").flatMap(device -> proxy(device, reading));
        return Stream.concat(forwarded, proxied)
                .filter(port -> !port.isOutOfReach(instance))
                .toList();
    }

    static Stream<Map<String, String>> devices(Instance instance, String type) {
        return instance.expandedDevices().values().stream()
                .filter(device -> type.equals(device.get("type")));
    }

    /// Ties a proxy device to a member if it listens on that member's cluster address.
    private static Stream<PublishedPort> proxy(Map<String, String> device, Reading reading) {
        var listen = LISTEN.matcher(device.getOrDefault("listen", ""));
        if (!listen.matches() || !Set.of("", "host").contains(device.getOrDefault("bind", ""))) {
            return Stream.empty();
        }
        var address = listen.group(2);
        var host = Pattern.compile("//\\[?" + Pattern.quote(address) + "]?:").asPredicate();
        var owners =
                reading.shared(server -> offered(() -> server.members().list())).stream()
                        .filter(one -> host.test(one.url()))
                        .toList();
        var member = owners.size() == 1 ? owners.getFirst().serverName() : "";
        return Stream.of(
                new PublishedPort(address, listen.group(3) + "/" + listen.group(1), member, ""));
    }

    private static List<PublishedPort> on(ServerApi server, String project, String name) {
        return offered(() -> {
            var network = server.networks().get(project, name).value();
            var ports = new ArrayList<PublishedPort>();
            if (network.managed() && Set.of("bridge", "ovn").contains(network.type())) {
                list(server, project, name, "forwards")
                        .forEach(forward -> ports.addAll(ofForward(forward, network)));
            }
            if (network.type().equals("ovn")) {
                list(server, project, name, "load-balancers")
                        .forEach(balancer -> ports.addAll(ofBalancer(balancer)));
            }
            return ports;
        });
    }

    private static List<ObjectNode> list(
            ServerApi server, String project, String network, String collection) {
        var path = List.of("networks", network, collection);
        return offered(() -> server.collections().list(path, project, ObjectNode.class));
    }

    /// Returns nothing for what the server lacks, or hides from this client.
    private static <T> List<T> offered(Supplier<List<T>> read) {
        try {
            return read.get();
        } catch (ClientException failure) {
            if (NOT_OFFERED.stream().anyMatch(failure::isRefusal)) {
                return List.of();
            }
            throw failure;
        }
    }

    private static List<PublishedPort> ofForward(JsonNode forward, Network network) {
        var member = isPerMember(network) ? text(forward, "location") : "";
        var ports = new ArrayList<PublishedPort>();
        for (var port : forward.path("ports")) {
            ports.add(of(forward, ports(port), member, port));
        }
        ports.add(of(forward, "*", member, forward.path("config")));
        return ports;
    }

    /// Returns false also for a bridge that tunnels join across the members.
    private static boolean isPerMember(Network network) {
        return network.type().equals("bridge")
                && !"fan".equals(network.config().get("bridge.mode"))
                && network.config().keySet().stream().noneMatch(key -> key.startsWith("tunnel."));
    }

    private static List<PublishedPort> ofBalancer(JsonNode balancer) {
        var ports = new ArrayList<PublishedPort>();
        for (var port : balancer.path("ports")) {
            var names = port.path("target_backend").valueStream().map(JsonNode::asString).toList();
            balancer.path("backends")
                    .valueStream()
                    .filter(backend -> names.contains(text(backend, "name")))
                    .forEach(backend -> ports.add(of(balancer, ports(port), "", backend)));
        }
        return ports;
    }

    private static PublishedPort of(JsonNode owner, String ports, String member, JsonNode target) {
        return new PublishedPort(
                IpLiterals.normalized(text(owner, "listen_address")),
                ports,
                member,
                IpLiterals.normalized(text(target, "target_address")));
    }

    private static String ports(JsonNode port) {
        return text(port, "listen_port") + "/" + text(port, "protocol");
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    boolean isAnnounced(Predicate<String> announced) {
        return announced.test(address) || (isProxy() && announced.test(ExpectedInstance.PROXIES));
    }

    boolean isProxy() {
        return target.isEmpty();
    }

    /// Returns whether the port works only on another member than that of the instance.
    boolean isOutOfReach(Instance instance) {
        return !member.isEmpty() && !member.equals("none") && !member.equals(instance.location());
    }

    boolean isSameEntrance(PublishedPort other) {
        return address.equals(other.address) && ports.equals(other.ports);
    }

    String title() {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + ports;
    }
}
