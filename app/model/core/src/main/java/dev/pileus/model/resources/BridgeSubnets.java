package dev.pileus.model.resources;

import dev.pileus.base.Subnet;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a bridge whose subnet holds the addresses of members. Servers accept it, and their hosts
/// then route that subnet into the bridge.
public final class BridgeSubnets {
    private static final int NAMED = 4;

    private BridgeSubnets() {}

    /// Returns the danger of a new network; empty if there is none.
    public static Optional<Remark> clashOfNew(
            String type, Map<String, String> config, ClusterImage image) {
        return clash(type, Map.of(), config, image);
    }

    /// Returns the danger of an edit. Ignores the members that may listen on the bridge already.
    public static Optional<Remark> clashOfEdit(
            Entity.Network subject, Map<String, String> after, ClusterImage image) {
        return image.definitions()
                .network(subject.project(), subject.name())
                .flatMap(network -> clash(network.type(), network.config(), after, image));
    }

    private static Optional<Remark> clash(
            String type,
            Map<String, String> before,
            Map<String, String> after,
            ClusterImage image) {
        if (!type.equals("bridge")) {
            return Optional.empty();
        }
        for (var subnet : subnets(after)) {
            var covered =
                    addresses(image).entrySet().stream()
                            .filter(server -> holds(List.of(subnet), server.getValue()))
                            .filter(server -> !holds(subnets(before), server.getValue()))
                            .map(Map.Entry::getKey)
                            .toList();
            if (!covered.isEmpty()) {
                var names = Phrase.firstOf(covered, NAMED, ", ");
                return Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("networks.clash", subnet.network().toString(), names),
                                Phrase.of("networks.clash.detail")));
            }
        }
        return Optional.empty();
    }

    /// Returns the address of each member by name, or that at which a lone server is reached.
    private static Map<String, String> addresses(ClusterImage image) {
        var addresses = new LinkedHashMap<String, String>();
        image.members().forEach(member -> addresses.put(member.name(), member.member().url()));
        if (addresses.isEmpty() && image.link() instanceof Link.Connected(var endpoint, _)) {
            addresses.put(image.server().environment().serverName(), endpoint);
        }
        return addresses;
    }

    /// Returns the IPv4 and the IPv6 subnet that the settings of a network name.
    public static List<Subnet> subnets(Map<String, String> config) {
        return Stream.of("ipv4.address", "ipv6.address")
                .flatMap(key -> Subnet.parsePadded(config.getOrDefault(key, "")).stream())
                .toList();
    }

    private static boolean holds(List<Subnet> subnets, String url) {
        return HostAddress.tryParse(url)
                .flatMap(HostAddress::ip)
                .filter(address -> subnets.stream().anyMatch(subnet -> subnet.contains(address)))
                .isPresent();
    }
}
