package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// The gateways between OVN networks and their uplinks. They always run on members.
record OvnGatewayService() implements HostService {
    @Override
    public String id() {
        return "ovnGateways";
    }

    /// The question to the databases also checks each `ovn-controller`. It is asked here if they
    /// run elsewhere.
    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return !OvnStates.byUplink(image).isEmpty()
                && !HostServices.OVN_DATABASES.needsAsking(image, member);
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        return HostServices.OVN_DATABASES.ask(image, member, hosts);
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        return byRoles(image, away)
                .map(answer -> answer.with(OvnDatabaseService.controllerFaults(image, this)));
    }

    private static Optional<ServiceAnswer> byRoles(ClusterImage image, Collection<String> away) {
        var uplinks = UplinkGateways.of(image, Map.of());
        if (uplinks.isEmpty()) {
            return Optional.empty();
        }
        var affected =
                uplinks.stream().filter(one -> !Collections.disjoint(away, one.all())).toList();
        if (affected.isEmpty()) {
            return Optional.of(
                    ServiceAnswer.of(State.YES, "services.gateway.none", HostServices.names(away)));
        }
        var lost = UplinkGateways.cutOff(image, away);
        return lost.isEmpty()
                ? affected.stream()
                        .map(one -> takeover(image, one, away))
                        .reduce(ServiceAnswer::and)
                : Optional.of(
                        ServiceAnswer.of(
                                State.INTERRUPTS,
                                "services.gateway.last",
                                HostServices.names(away),
                                HostServices.names(lost)));
    }

    private static ServiceAnswer takeover(
            ClusterImage image, UplinkGateways gateways, Collection<String> away) {
        var left = gateways.working().stream().filter(name -> !away.contains(name)).toList();
        return OvnStates.in(image)
                .filter(states ->
                        !left.isEmpty()
                                && states.failure().isEmpty()
                                && Collections.disjoint(
                                        states.withoutChassis(), gateways.networks()))
                .map(states ->
                        ServiceAnswer.of(
                                        State.YES,
                                        "services.gateway.left",
                                        gateways.networkNames(),
                                        HostServices.names(left))
                                .askedAt(states.at()))
                .orElseGet(() ->
                        ServiceAnswer.of(
                                State.UNKNOWN,
                                "services.gateway.unknown",
                                gateways.networkNames()));
    }
}
