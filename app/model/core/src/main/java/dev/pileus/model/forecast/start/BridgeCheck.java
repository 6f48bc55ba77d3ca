package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.cluster.ties.BridgeForwards.Bridge;
import dev.pileus.model.cluster.ties.BridgeForwards.Forward;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Compares the bridges of source and target: the forwards that stay behind, and the leases and
/// listen addresses that are in the way.
///
/// @param coversCopy whether stopped instances count, because they stay on their targets
record BridgeCheck(ClusterImage image, Residents residents, boolean coversCopy)
        implements StartCheck {

    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.devices().anyMatch(one -> Set.of("nic", "proxy").contains(one.type()));
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        if (!arrival.moves()) {
            return Stream.empty();
        }
        var unresolved =
                Attachment.of(image, arrival.instance())
                        .filter(nic -> nic.isUnresolved() && !image.isCurrent(Part.NETWORKS))
                        .map(nic -> unread(nic.device().get("network")));
        var known =
                Attachment.onBridges(image, arrival.instance()).flatMap(nic -> check(arrival, nic));
        return Stream.of(unresolved, known, listeners(arrival)).flatMap(each -> each);
    }

    private Stream<Cause> check(Arrival arrival, Attachment nic) {
        return BridgeForwards.of(image, nic.link())
                .map(bridge ->
                        Stream.concat(forwards(arrival, nic, bridge), leases(arrival, nic, bridge)))
                .orElseGet(() ->
                        Stream.of(unread(nic.link()))
                                .filter(_ -> image.capabilities().networks().hasForwards()));
    }

    private static Cause unread(String bridge) {
        return Cause.unread(Hazard.FORWARDS_UNREAD, bridge).inService();
    }

    private Stream<Cause> forwards(Arrival arrival, Attachment nic, Bridge bridge) {
        var source = arrival.instance().location();
        return bridge.forwards().stream()
                .filter(one -> one.member().equals(source))
                .flatMap(forward -> {
                    var subject =
                            new String[] {forward.listen(), forward.ports(), nic.link(), source};
                    return leadsTo(forward, arrival.instance(), nic, bridge)
                            .map(leads ->
                                    Stream.of(Cause.certain(Hazard.FORWARD_STAYS, subject))
                                            .filter(_ ->
                                                    leads
                                                            && !isReplaced(
                                                                    forward, arrival, nic, bridge))
                                            .map(cause ->
                                                    bridge.joined() ? cause.doubted() : cause))
                            .orElseGet(
                                    () -> Stream.of(Cause.unread(Hazard.FORWARD_STAYS, subject)));
                })
                .map(Cause::inService);
    }

    /// Returns whether a forward leads to a NIC; empty if that is unknown.
    private Optional<Boolean> leadsTo(
            Forward forward, Instance instance, Attachment nic, Bridge bridge) {
        var known = bridge.addresses().get(InstanceKey.of(instance));
        if (nic.addresses().contains(forward.target()) || known != null) {
            return Optional.of(holds(instance, nic, bridge, forward.target()));
        }
        boolean other =
                nic.isStaticFor(forward.target())
                        || !instance.isUp()
                        || image.instancesOn(forward.member()).stream()
                                .anyMatch(one ->
                                        nicsOn(nic.link(), one)
                                                .anyMatch(its ->
                                                        holds(one, its, bridge, forward.target())));
        return other ? Optional.of(false) : Optional.empty();
    }

    private static boolean holds(Instance instance, Attachment nic, Bridge bridge, String address) {
        return nic.addresses().contains(address)
                || bridge.addresses()
                        .getOrDefault(InstanceKey.of(instance), Set.of())
                        .contains(address);
    }

    /// Returns whether the target has the same forward, to a static address of the NIC.
    private static boolean isReplaced(
            Forward forward, Arrival arrival, Attachment nic, Bridge bridge) {
        return nic.addresses().stream()
                .map(address ->
                        new Forward(arrival.target(), forward.listen(), forward.ports(), address))
                .anyMatch(bridge.forwards()::contains);
    }

    /// Finds the static addresses that the target has leased to a running instance.
    private Stream<Cause> leases(Arrival arrival, Attachment nic, Bridge bridge) {
        return nic.addresses().stream()
                .flatMap(address ->
                        residents
                                .beside(arrival)
                                .filter(one ->
                                        one.runs()
                                                && one.instance()
                                                        .location()
                                                        .equals(arrival.target()))
                                .flatMap(one ->
                                        lease(address, one, bridge)
                                                .filter(_ ->
                                                        isDynamic(
                                                                nic.link(),
                                                                one.instance(),
                                                                address))))
                .map(Cause::inService);
    }

    private boolean isDynamic(String bridge, Instance instance, String address) {
        return nicsOn(bridge, instance).anyMatch(nic -> !nic.isStaticFor(address));
    }

    private static Stream<Cause> lease(String address, Residents.Resident other, Bridge bridge) {
        var known = bridge.addresses().get(InstanceKey.of(other.instance()));
        return known == null
                ? Stream.of(Cause.unread(Hazard.LEASES_UNREAD, address))
                : known.contains(address)
                        ? Stream.of(Cause.certain(Hazard.LEASE_TAKEN, address, other.title()))
                        : Stream.empty();
    }

    private Stream<Attachment> nicsOn(String bridge, Instance instance) {
        return Attachment.onBridges(image, instance).filter(nic -> nic.link().equals(bridge));
    }

    /// Finds the proxies on the address of a forward, which servers refuse for only some bridges.
    private Stream<Cause> listeners(Arrival arrival) {
        return arrival.devices("proxy")
                .flatMap(device -> ProxyListener.withNat(device).stream())
                .map(one -> IpLiterals.normalized(one.host().replaceAll("[\\[\\]]", "")))
                .filter(address ->
                        image.definitions().networks().stream()
                                .flatMap(one -> BridgeForwards.of(image, one.name()).stream())
                                .flatMap(bridge -> bridge.forwards().stream())
                                .anyMatch(one ->
                                        one.member().equals(arrival.target())
                                                && one.listen().equals(address)))
                .map(address -> Cause.possible(Hazard.FORWARD_TAKEN, address));
    }
}
