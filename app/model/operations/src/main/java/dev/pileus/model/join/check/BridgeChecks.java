package dev.pileus.model.join.check;

import dev.pileus.api.Network;
import dev.pileus.base.Subnet;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.hosts.HostView.Need;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that nothing on a server's host is in the way of a bridge. A join succeeds although its
/// bridges fail to start.
record BridgeChecks(ServerSurvey server, Network bridge, Topic topic) {
    List<JoinCheck> all() {
        var name = bridge.name();
        var checks = new ArrayList<JoinCheck>();
        var subnets = Stream.concat(subnet("ipv4").stream(), subnet("ipv6").stream()).toList();
        if (subnets.isEmpty() && !isFan()) {
            return checks;
        }
        subnets.forEach(subnet -> overlap(subnet).ifPresent(checks::add));
        var host = server.host();
        if (host.directory().isEmpty()) {
            checks.add(topic.unchecked("bridgeUnknown", name));
        }
        if (subnet("ipv6").isPresent() && host.lacks(Need.IPV6)) {
            checks.add(topic.obstacle("noIpv6", name));
        }
        if (host.lacks(Need.DNSMASQ) && usesDnsmasq()) {
            checks.add(topic.obstacle("noDnsmasq", name));
        }
        if (usesDnsmasq() && !setting("raw.dnsmasq").contains("port=")) {
            onAllAddresses(host.listeners(), 53)
                    .ifPresent(program -> checks.add(topic.obstacle("dnsTaken", name, program)));
        }
        onAllAddresses(host.receivers(), 67)
                .ifPresent(program -> checks.add(topic.warning("dhcpTaken", name, program)));
        if (host.filters(name)) {
            checks.add(topic.warning("bridgeFiltered", name));
        }
        return checks;
    }

    /// A wider subnet of the host is no conflict, since the route of the bridge goes first.
    private Optional<JoinCheck> overlap(Subnet own) {
        for (var link : server.interfaces().entrySet()) {
            for (var other : link.getValue()) {
                if (!other.address().isLinkLocalAddress()
                        && other.overlaps(own)
                        && other.length() >= own.length()) {
                    return Optional.of(
                            topic.obstacle(
                                    "subnetTaken", bridge.name(), link.getKey(), other.toString()));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the program that has a port on every address, and so also on those of the bridge.
    private Optional<String> onAllAddresses(List<HostView.Listener> sockets, int port) {
        var wildcards = new HashSet<>(Set.of("*:" + port));
        if (subnet("ipv4").isPresent() || isFan()) {
            wildcards.add("0.0.0.0:" + port);
        }
        subnet("ipv6").ifPresent(_ -> wildcards.add("[::]:" + port));
        return sockets.stream()
                .filter(socket -> wildcards.contains(socket.address()))
                .map(HostView.Listener::program)
                .findFirst();
    }

    private Optional<Subnet> subnet(String family) {
        return Subnet.parse(setting(family + ".address"));
    }

    /// A fan bridge of LXD derives its subnet from the host's address.
    private boolean isFan() {
        return setting("bridge.mode").equals("fan");
    }

    private boolean usesDnsmasq() {
        return !setting("dns.mode").equals("none")
                || !setting("ipv4.dhcp").equals("false")
                || subnet("ipv6").isPresent();
    }

    private String setting(String key) {
        return bridge.config().getOrDefault(key, "");
    }
}
