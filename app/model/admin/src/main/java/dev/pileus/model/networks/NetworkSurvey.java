package dev.pileus.model.networks;

import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.base.Subnet;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What servers tell about a network only when asked: leases, the guests' addresses, the active
/// gateway, the members' bridges and the health of backends.
///
/// @param leasesUnread why leases are missing from the book
/// @param chassis the host name of the active OVN gateway; empty if none was reported
/// @param bridges by member, those on which a guest has reported its addresses, as far as read
/// @param health the states of the load balancers that check their backends, as far as read
public record NetworkSurvey(
        Network network,
        ClusterImage image,
        AddressBook book,
        Optional<Phrase> leasesUnread,
        String chassis,
        Map<String, HostBridge> bridges,
        Map<NetworkItem.Id, JsonNode> health) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Limits the instances whose state one survey reads.
    private static final int MOST_GUESTS = 128;

    public NetworkSurvey {
        bridges = Map.copyOf(bridges);
        health = Map.copyOf(health);
    }

    /// Returns what is known without asking a server.
    static NetworkSurvey unasked(Network network, ClusterImage image) {
        return new NetworkSurvey(
                network,
                image,
                AddressBook.configured(network, image),
                Optional.of(Phrase.of("networks.unasked")),
                "",
                Map.of(),
                Map.of());
    }

    /// Asks the server; blocks. A failed request leaves its part unknown.
    public static NetworkSurvey read(ServerApi api, Network network, ClusterImage image) {
        if (!(image.link() instanceof Link.Connected)) {
            return unasked(network, image);
        }
        var server = api.within(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT));
        var project = NetworkItemKind.askedProject(network, image);
        var nics = AttachedNic.on(network, image);
        var leases = new ArrayList<NetworkLease>();
        var unread = Optional.<Phrase>empty();
        try {
            // Servers list only the leases of the requested project.
            Stream.concat(Stream.of(project), nics.stream().map(nic -> nic.instance().project()))
                    .distinct()
                    .filter(_ -> ForwardKind.INSTANCE.networkTypes().contains(network.type()))
                    .forEach(one -> leases.addAll(server.networks().leases(one, network.name())));
        } catch (ClientException failure) {
            unread = Optional.of(ErrorTexts.of(failure));
        }
        var guests =
                readEach(
                        guests(new AddressBook(nics, leases, Map.of()), network, image),
                        key -> server.instances().state(key.project(), key.name()));
        var chassis =
                Optional.of(network)
                        .filter(one -> one.type().equals("ovn"))
                        .flatMap(_ ->
                                Reads.attempt(() ->
                                        state(
                                                server,
                                                List.of("networks", network.name()),
                                                project)))
                        .map(state -> state.path("ovn").path("chassis").asString(""))
                        .orElse("");
        var book = new AddressBook(nics, leases, guests);
        var bridges =
                readEach(
                        bridgeMembers(book, network, image),
                        member -> HostBridge.read(server, project, network.name(), member));
        var balancers = LoadBalancerKind.INSTANCE;
        var checking =
                balancers.on(network, image).stream()
                        .filter(one ->
                                image.capabilities().networks().tellsBackendHealth()
                                        && balancers.writable(one).checksHealth())
                        .map(balancers::subject);
        return new NetworkSurvey(
                network,
                image,
                book,
                unread,
                chassis,
                bridges,
                Map.copyOf(readEach(checking, id -> state(server, balancers.path(id), project))));
    }

    /// Returns the instances to ask: the targets of ports, and the others if all fit the limit.
    private static Stream<InstanceKey> guests(
            AddressBook book, Network network, ClusterImage image) {
        var targets = targets(book, network, image);
        var up = book.nics().stream().filter(nic -> nic.instance().isUp()).toList();
        return Stream.concat(targets, up.size() <= MOST_GUESTS ? up.stream() : Stream.empty())
                .map(AttachedNic::instance)
                .filter(one ->
                        one.isUp()
                                && image.member(one.location())
                                        .filter(MemberImage::isSilent)
                                        .isEmpty())
                .map(InstanceKey::of)
                .distinct()
                .limit(MOST_GUESTS);
    }

    private static Stream<String> bridgeMembers(
            AddressBook book, Network network, ClusterImage image) {
        return book.nics().stream()
                .filter(nic -> network.type().equals("bridge") && book.hasReport(nic))
                .map(nic -> HostBridge.memberOf(nic, image))
                .distinct();
    }

    private static Stream<AttachedNic> targets(
            AddressBook book, Network network, ClusterImage image) {
        return PortRoute.on(network, image).stream()
                .flatMap(route ->
                        route.targets().stream()
                                .flatMap(one ->
                                        book
                                                .holder(one.address(), route.owner().member())
                                                .stream()));
    }

    /// Returns a test for whether the target of a port has changed in a later image. The test costs
    /// a few lookups per target.
    public Predicate<ClusterImage> outdatedBy() {
        var targets =
                targets(book, network, image)
                        .map(nic -> InstanceKey.of(nic.instance()))
                        .distinct()
                        .toList();
        return later ->
                targets.stream()
                        .anyMatch(key -> !condition(key, later).equals(condition(key, image)));
    }

    private static Optional<List<Object>> condition(InstanceKey key, ClusterImage image) {
        return image.instance(key)
                .map(one ->
                        List.of(
                                one.statusCode(),
                                one.location(),
                                one.expandedDevices(),
                                image.member(one.location()).map(MemberImage::isSilent)));
    }

    private static JsonNode state(ServerApi server, List<String> path, String project) {
        return server.collections()
                .get(
                        Stream.concat(path.stream(), Stream.of("state")).toList(),
                        project,
                        JsonNode.class)
                .value();
    }

    static <K, V> Map<K, V> readEach(Stream<K> keys, Function<K, V> read) {
        return Reads.byKey(keys.toList(), key -> Reads.attempt(() -> read.apply(key)));
    }

    /// Returns the pause before the next survey, which grows with the requests that one causes.
    public Duration pause() {
        return Duration.ofMillis(
                2_000
                        + 50L * image.members().size()
                        + 200L * Math.min(book.nics().size(), MOST_GUESTS));
    }

    /// Returns the addresses that an OVN network's uplink routes to it; empty if none are known.
    public String uplinkRoutes() {
        return uplink().map(one -> values(one, "routes")).orElse("");
    }

    Optional<Network> uplink() {
        return image.definitions().network("default", network.config().getOrDefault("network", ""));
    }

    /// Returns a network's subnets, separated by commas.
    public static String subnets(Network network) {
        return values(network, network.type().equals("physical") ? "gateway" : "address");
    }

    private static String values(Network network, String key) {
        return Stream.of("ipv4.", "ipv6.")
                .flatMap(family ->
                        Stream.of(network.config().getOrDefault(family + key, "").split(",")))
                .flatMap(text -> Subnet.parse(text.strip()).stream())
                .map(one -> one.network().toString())
                .collect(Collectors.joining(", "));
    }
}
