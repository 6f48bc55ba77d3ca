package dev.pileus.model.compare;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.compare.Trait.Kind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the state and the MTU of bridges, and of the parents of other networks. A parent's name is
/// not compared, since it may differ by design. Thread-safe.
public final class NetworkTraits {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkTraits.class);
    private static final Set<String> TYPES = Set.of("bridge", "macvlan", "physical", "sriov");

    /// The types whose parent may be down until an instance starts on it.
    private static final Set<String> UP_ON_DEMAND = Set.of("physical", "sriov");

    private final ClusterImage image;
    private final Set<String> uplinks;

    /// The members that need the uplinks of OVN; on the others, a parent may be a placeholder.
    private final Set<String> gateways;

    private final List<Network> networks;
    private final int omitted;

    /// Chooses the networks to read, the most used first.
    ///
    /// @param budget the most networks times members; each takes one or two requests
    public NetworkTraits(ClusterImage image, int budget) {
        this.image = image;
        uplinks = OvnStates.byUplink(image).keySet();
        gateways =
                OvnStates.chassis(image, Map.of()).stream()
                        .map(MemberImage::name)
                        .collect(Collectors.toSet());
        var all =
                image.definitions().networks().stream()
                        .filter(NetworkTraits::isCompared)
                        .filter(network ->
                                Set.of("Created", "Unavailable").contains(network.status()))
                        .sorted(
                                Comparator.comparingInt(
                                                (Network network) -> -network.usedBy().size())
                                        .thenComparing(Network::name))
                        .toList();
        int members = image.members().size();
        networks = all.stream().limit(members < 2 ? 0 : budget / members).toList();
        omitted = members < 2 ? 0 : all.size() - networks.size();
    }

    /// Returns whether a network has an interface on the members' hosts.
    public static boolean isCompared(Network network) {
        return TYPES.contains(network.type());
    }

    /// Returns the number of networks that exceed the budget.
    int omitted() {
        return omitted;
    }

    /// Reads one member's interfaces. Blocks. Those of a member in maintenance stay unknown, since
    /// an evacuation may stop its networks.
    public MemberTraits read(ServerApi api, String member) {
        var values = new HashMap<Trait, String>();
        if (image.member(member)
                .filter(found -> found.condition() == MemberStatus.ONLINE)
                .isEmpty()) {
            return MemberTraits.NONE;
        }
        // A restricted client gets 404 for every host interface.
        boolean partial = image.isRestricted() && !networks.isEmpty();
        for (var network : partial ? List.<Network>of() : networks) {
            try {
                values.putAll(read(api, member, network));
            } catch (ClientException | IllegalArgumentException failed) {
                LOG.debug("Cannot read {} on {}: {}", network.name(), member, failed.getMessage());
                partial = true;
                if (failed instanceof ClientException hung && hung.isOutcomeUnknown()) {
                    break;
                }
            }
        }
        return new MemberTraits(values, Set.of(), partial);
    }

    private Map<Trait, String> read(ServerApi api, String member, Network network) {
        boolean uplink = uplinks.contains(network.name()) && network.type().equals("physical");
        if (uplink && !gateways.contains(member)) {
            return Map.of();
        }
        boolean bridge = network.type().equals("bridge");
        var device = bridge ? network.name() : parent(api, member, network);
        if (device.isEmpty() || device.equals("none")) {
            return Map.of();
        }
        var state = new Trait(bridge ? Kind.BRIDGE_STATE : Kind.PARENT_STATE, network.name());
        var mtu = new Trait(bridge ? Kind.BRIDGE_MTU : Kind.PARENT_MTU, network.name());
        var link = Reads.ifFound(() -> api.networks().state(Project.DEFAULT, device, member));
        if (link.isEmpty()) {
            return isLent(network, member) ? Map.of() : Map.of(state, Trait.MISSING);
        }
        var size = Integer.toString(link.get().mtu());
        boolean idle =
                !uplink
                        && UP_ON_DEMAND.contains(network.type())
                        && !link.get().state().equals(Trait.UP);
        return idle ? Map.of(mtu, size) : Map.of(state, link.get().state(), mtu, size);
    }

    private static String parent(ServerApi api, String member, Network network) {
        return Reads.ifFound(() -> api.networks().getAt(network.project(), member, network.name()))
                .map(local -> local.config().get("parent"))
                .orElse("");
    }

    /// Returns whether a running instance has taken the parent of a physical network from the host.
    private boolean isLent(Network network, String member) {
        return network.type().equals("physical")
                && image.instancesOn(member).stream()
                        .filter(instance -> instance.isUp())
                        .flatMap(instance -> instance.expandedDevices().values().stream())
                        .anyMatch(device -> network.name().equals(device.get("network")));
    }
}
