package dev.pileus.model.networks;

import dev.pileus.api.InstanceState;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.base.IpLiterals;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.cluster.ties.BridgeForwards.Bridge;
import dev.pileus.model.cluster.ties.BridgeForwards.Forward;
import dev.pileus.model.cluster.ties.NetworkTie;
import dev.pileus.model.networks.acl.AttachedNic;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the [BridgeForwards] of a cluster. Reads leases only for a bridge with forwards or static
/// addresses, and asks a guest only where the leases leave a doubt.
public final class BridgeObserver implements ApiObserver {
    private static final int MOST_GUESTS = 64;
    private static final ForwardKind KIND = ForwardKind.INSTANCE;

    @Override
    public Set<Part> needs() {
        return Set.of(Part.NETWORKS, Part.INSTANCES);
    }

    @Override
    public BridgeForwards observe(ServerApi api, ClusterImage image, InstantSource time) {
        var bridges =
                image.definitions().networks().stream()
                        .filter(one -> one.type().equals("bridge") && image.members().size() > 1);
        return new BridgeForwards(
                NetworkSurvey.readEach(bridges, one -> read(api, one, image)).entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        one -> one.getKey().name(),
                                        Map.Entry::getValue,
                                        (first, _) -> first)));
    }

    private static Bridge read(ServerApi api, Network network, ClusterImage image) {
        var project = NetworkItemKind.askedProject(network, image);
        var forwards =
                KIND.isOffered(network, image)
                        ? KIND.entries(api, network, project).stream()
                                .flatMap(item -> KIND.routes(item).stream())
                                .flatMap(BridgeObserver::forwards)
                                .toList()
                        : List.<Forward>of();
        var nics = AttachedNic.on(network, image);
        boolean needsAddresses =
                !forwards.isEmpty() || !AddressBook.configured(network, image).holdings().isEmpty();
        // Only the answer for one member has the keys that differ between members.
        var local =
                nics.stream()
                        .filter(nic -> answers(image, nic))
                        .findFirst()
                        .flatMap(nic ->
                                Reads.attempt(() ->
                                        api.networks()
                                                .getAt(
                                                        project,
                                                        nic.instance().location(),
                                                        network.name())));
        return new Bridge(
                forwards,
                needsAddresses ? addresses(api, network, image, nics, forwards) : Map.of(),
                NetworkTie.JOINS_MEMBERS.isSetIn(local.orElse(network).config()));
    }

    private static Stream<Forward> forwards(PortRoute route) {
        var owner = route.owner();
        var ports = route.isDefault() ? "*" : route.ports() + "/" + route.protocol();
        return route.targets().stream()
                .map(one ->
                        new Forward(
                                owner.member(),
                                owner.name(),
                                ports,
                                IpLiterals.normalized(one.address())));
    }

    private static Map<InstanceKey, Set<String>> addresses(
            ServerApi api,
            Network network,
            ClusterImage image,
            List<AttachedNic> nics,
            List<Forward> forwards) {
        // Servers give no leases unless all members answer.
        var leases =
                Optional.of(network)
                        .filter(_ -> image.members().stream().allMatch(MemberImage::answers))
                        .flatMap(_ -> Reads.attempt(() -> leases(api, network, nics)));
        var leased = new AddressBook(nics, leases.orElse(List.of()), Map.of());
        var withStrayTarget =
                forwards.stream()
                        .filter(one ->
                                leased.holder(one.target(), one.member())
                                        .filter(nic -> AddressBook.isOn(nic, one.member()))
                                        .isEmpty())
                        .map(Forward::member)
                        .collect(Collectors.toSet());
        Predicate<AttachedNic> doubtful =
                nic ->
                        nic.instance().isUp()
                                && (leases.isEmpty()
                                        || withStrayTarget.contains(nic.instance().location()));
        Map<InstanceKey, InstanceState> guests =
                NetworkSurvey.readEach(
                        nics.stream()
                                .filter(doubtful.and(nic -> answers(image, nic)))
                                .map(nic -> InstanceKey.of(nic.instance()))
                                .distinct()
                                .limit(MOST_GUESTS),
                        key -> api.instances().state(key.project(), key.name()));
        var book = new AddressBook(nics, leases.orElse(List.of()), guests);
        var addresses = new HashMap<InstanceKey, Set<String>>();
        nics.stream()
                .filter(doubtful.negate().or(book::hasReport))
                .forEach(nic -> addresses.put(InstanceKey.of(nic.instance()), new HashSet<>()));
        for (var holding : book.holdings()) {
            holding.nic()
                    .filter(_ -> !holding.type().equals("static"))
                    .map(nic -> InstanceKey.of(nic.instance()))
                    .ifPresent(key ->
                            addresses
                                    .computeIfAbsent(key, _ -> new HashSet<>())
                                    .add(holding.address()));
        }
        return addresses;
    }

    private static List<NetworkLease> leases(
            ServerApi api, Network network, List<AttachedNic> nics) {
        return nics.stream()
                .map(nic -> nic.instance().project())
                .distinct()
                .flatMap(project -> api.networks().leases(project, network.name()).stream())
                .toList();
    }

    private static boolean answers(ClusterImage image, AttachedNic nic) {
        return image.member(nic.instance().location()).filter(MemberImage::answers).isPresent();
    }
}
