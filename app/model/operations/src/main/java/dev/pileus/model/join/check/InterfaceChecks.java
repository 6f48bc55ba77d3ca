package dev.pileus.model.join.check;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.base.CommaList;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks that a server has the interfaces that the cluster's networks need, and that they are
/// free.
public record InterfaceChecks(ClusterImage cluster, ServerSurvey server, KeyChoice keys) {

    public List<JoinCheck> all() {
        var checks = new ArrayList<>(OwnKeys.networks(cluster).stream().map(this::of).toList());
        if (cluster.definitions().networks().stream()
                .anyMatch(network -> network.type().equals("ovn"))) {
            checks.add(Topic.of("network", "OVN").unchecked("ovn"));
        }
        return checks;
    }

    /// Returns the interfaces to offer as a parent.
    public static List<String> offered(ServerSurvey server) {
        return server.interfaces().keySet().stream()
                .filter(name -> !name.matches("lo|(veth|tap)\\p{XDigit}{8}"))
                .toList();
    }

    private JoinCheck of(Network network) {
        var name = network.name();
        var own = keys.effective().of(Owner.NETWORK, name);
        var parent = own.getOrDefault("parent", "");
        var external = own.getOrDefault("bridge.external_interfaces", "");
        var topic = Topic.of("network", name).comparing(parent + external, network.type());
        var present =
                server.image()
                        .definitions()
                        .network(Project.DEFAULT, name)
                        .filter(Network::managed);
        if (present.isPresent()) {
            return present(network, present.get(), topic);
        }
        if (network.type().equals("bridge") && server.interfaces().containsKey(name)) {
            return topic.obstacle("bridgeExists", name);
        }
        if (MemberValue.check(network.type(), "parent", parent, Optional.empty(), false)
                .filter(MemberValue::isRefused)
                .isPresent()) {
            return topic.obstacle("parentNeeded", name, JoinCheck.some(offered(server)));
        }
        var results = new ArrayList<>(List.of(topic.fine()));
        if (!parent.isEmpty()) {
            results.add(link(topic, name, parent, false));
        }
        for (var entry : CommaList.items(external)) {
            // NAME/PARENT/VLAN makes a new interface, whose parent may be in use.
            var parts = entry.split("/", -1);
            results.add(
                    parts.length > 1
                            ? link(topic, name, parts[1], false)
                            : link(topic, name, entry, true));
        }
        if (network.type().equals("physical")
                && !network.config().containsKey("vlan")
                && hasAddress(parent)) {
            results.add(topic.warning("parentInUse", name, parent));
        }
        if (network.type().equals("bridge")) {
            results.addAll(new BridgeChecks(server, network, topic).all());
        }
        return Collections.min(results, Comparator.comparing(JoinCheck::level));
    }

    private JoinCheck present(Network network, Network local, Topic topic) {
        if (!local.type().equals(network.type())) {
            return topic.obstacle("networkType", network.name(), local.type(), network.type());
        }
        for (var chosen : keys.chosen().of(Owner.NETWORK, network.name()).entrySet()) {
            if (!local.config().getOrDefault(chosen.getKey(), "").equals(chosen.getValue())) {
                return topic.obstacle("networkKey", network.name(), chosen.getKey());
            }
        }
        return topic.fine();
    }

    private JoinCheck link(Topic topic, String network, String name, boolean mustBeFree) {
        if (cluster.definitions()
                .network(Project.DEFAULT, name)
                .filter(Network::managed)
                .isPresent()) {
            return topic.fine();
        }
        if (!server.interfaces().containsKey(name)) {
            // A list without the loopback interface has only the network cards.
            return server.interfaces().containsKey("lo")
                    ? topic.obstacle(
                            "interfaceMissing", network, name, JoinCheck.some(offered(server)))
                    : topic.unchecked("interfaceUnknown", network, name);
        }
        return mustBeFree && hasAddress(name)
                ? topic.obstacle("interfaceInUse", network, name)
                : topic.fine();
    }

    private boolean hasAddress(String name) {
        return server.interfaces().getOrDefault(name, List.of()).stream()
                .anyMatch(subnet -> !subnet.address().isLinkLocalAddress());
    }
}
