package dev.pileus.model.cluster.state;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the REST API shows of OVN, as an observation.
///
/// @param failure why the state of a network could not be read, which needs both databases
/// @param databaseDown whether the server has blamed one of OVN's databases for that
/// @param withoutChassis the networks for which OVN has no active gateway
/// @param uplinks by uplink and member, whether the member is connected; absent if not read
public record OvnStates(
        Optional<String> failure,
        boolean databaseDown,
        Set<String> withoutChassis,
        Map<String, Map<String, Boolean>> uplinks,
        Instant at) {
    /// The value for a cluster without OVN networks.
    static final OvnStates NONE =
            new OvnStates(Optional.empty(), false, Set.of(), Map.of(), Instant.EPOCH);

    public OvnStates {
        withoutChassis = Set.copyOf(withoutChassis);
        uplinks = Map.copyOf(uplinks);
    }

    /// Returns the observation; empty until an OVN network has been looked at.
    public static Optional<OvnStates> in(ClusterImage image) {
        return image.observations().get(OvnStates.class).filter(one -> !one.equals(NONE));
    }

    /// Returns the OVN networks that have been created.
    public static List<Network> networks(ClusterImage image) {
        return image.definitions().networks().stream()
                .filter(one ->
                        one.type().equals("ovn")
                                && !Set.of("Pending", "Errored").contains(one.status()))
                .toList();
    }

    /// Returns the OVN networks that need a gateway, by their uplink.
    public static Map<String, List<Network>> byUplink(ClusterImage image) {
        var networks =
                networks(image).stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.config().getOrDefault("network", ""),
                                        TreeMap::new,
                                        Collectors.toList()));
        networks.remove("none");
        return networks;
    }

    /// Returns the members that their roles make gateways: those with `ovn-chassis`, or else all.
    ///
    /// @param newRoles replaces the roles of some members
    public static List<MemberImage> chassis(
            ClusterImage image, Map<String, List<String>> newRoles) {
        var marked =
                image.members().stream()
                        .filter(one ->
                                newRoles.getOrDefault(one.name(), one.member().roles())
                                        .contains("ovn-chassis"))
                        .toList();
        return marked.isEmpty() ? image.members() : marked;
    }

    public static String title(Network network) {
        return network.project().equals(Project.DEFAULT)
                ? network.name()
                : network.project() + "/" + network.name();
    }
}
