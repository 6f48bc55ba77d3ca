package dev.pileus.model.hosts.services;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Network;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The members that connect the OVN networks of one uplink to it.
///
/// @param all the members that are gateways when they are in service
/// @param working those that are in service, and known to be connected to the uplink
/// @param unsure those that are in service, but whose uplink has not been read
public record UplinkGateways(
        String uplink,
        List<String> networks,
        List<String> all,
        List<String> working,
        List<String> unsure) {
    /// Returns the gateways of each uplink.
    ///
    /// @param newRoles replaces the roles of some members
    public static List<UplinkGateways> of(ClusterImage image, Map<String, List<String>> newRoles) {
        return OvnStates.byUplink(image).entrySet().stream()
                .map(one -> of(image, newRoles, one.getKey(), one.getValue()))
                .toList();
    }

    private static UplinkGateways of(
            ClusterImage image,
            Map<String, List<String>> newRoles,
            String uplink,
            List<Network> networks) {
        var connected =
                OvnStates.in(image).map(states -> states.uplinks().get(uplink)).orElse(Map.of());
        var all =
                OvnStates.chassis(image, newRoles).stream()
                        .filter(one -> connected.getOrDefault(one.name(), true))
                        .toList();
        // An evacuation stops a member's networks.
        var inService =
                all.stream()
                        .filter(one -> one.answers() && one.condition() == MemberStatus.ONLINE)
                        .map(MemberImage::name)
                        .filter(OvnDatabaseService.lostController(image).negate())
                        .toList();
        return new UplinkGateways(
                uplink,
                networks.stream().map(OvnStates::title).toList(),
                all.stream().map(MemberImage::name).toList(),
                inService.stream().filter(connected::containsKey).toList(),
                inService.stream().filter(name -> !connected.containsKey(name)).toList());
    }

    /// Returns the networks that lose their last gateway while the members are away.
    public static List<String> cutOff(ClusterImage image, Collection<String> away) {
        return of(image, Map.of()).stream()
                .filter(uplink -> !Collections.disjoint(away, uplink.all))
                .filter(uplink ->
                        away.containsAll(uplink.working) && away.containsAll(uplink.unsure))
                .flatMap(uplink -> uplink.networks.stream())
                .toList();
    }

    /// Warns of new roles that leave networks one working gateway or none. The first member to get
    /// `ovn-chassis` takes the job from all others.
    public static List<Remark> effectOf(ClusterImage image, Map<String, List<String>> newRoles) {
        var before = of(image, Map.of());
        return of(image, newRoles).stream()
                .filter(after -> after.atMost() <= 1 && !before.contains(after))
                .map(after ->
                        after.atMost() == 0
                                ? Remark.danger("services.roles.none", after.networkNames())
                                : new Remark(
                                        Tone.CAUTION,
                                        Phrase.of("services.roles.one", after.networkNames()),
                                        Phrase.of("services.gateway.advice")))
                .toList();
    }

    /// Returns whether a member's `ovn-controller` was last found not to work.
    public static boolean hasLostController(ClusterImage image, String member) {
        return OvnDatabaseService.lostController(image).test(member);
    }

    /// Returns how many gateways may be working.
    public int atMost() {
        return working.size() + unsure.size();
    }

    public Phrase networkNames() {
        return HostServices.names(networks);
    }
}
