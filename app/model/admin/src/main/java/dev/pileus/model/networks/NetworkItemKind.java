package dev.pileus.model.networks;

import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A collection below `/1.0/networks/NAME`.
public interface NetworkItemKind<S extends NetworkItem.Id, U extends Record>
        extends CollectionKind<S, NetworkItem, U> {
    /// Returns the types of networks that have the collection.
    default Set<String> networkTypes() {
        return Set.of("ovn");
    }

    /// Returns the field that holds an entry's name.
    String nameField();

    /// Identifies an item. Kinds that are always cluster-wide ignore the member.
    S id(Network network, String name, String member);

    /// Returns the first value that servers refuse.
    Optional<Phrase> fault(S id, U content, Network network);

    default boolean isOffered(Network network, ClusterImage image) {
        return isSupported(image) && hasCollection(network);
    }

    private boolean hasCollection(Network network) {
        return network.managed()
                && networkTypes().contains(network.type())
                && !Set.of("Pending", "Errored").contains(network.status());
    }

    /// Returns the cached items of one network.
    default List<NetworkItem> on(Network network, ClusterImage image) {
        var parent = new Entity.Network(network.project(), network.name());
        return in(image).stream().filter(one -> one.id().parent().equals(parent)).toList();
    }

    @Override
    default Class<NetworkItem> type() {
        return NetworkItem.class;
    }

    @Override
    default S subject(NetworkItem item) {
        return descriptor().subject().cast(item.id());
    }

    @Override
    default U writable(NetworkItem item) {
        return descriptor().writable().cast(item.content());
    }

    @Override
    default List<String> usedBy(NetworkItem item) {
        return item.usedBy();
    }

    /// Records only events, since their URL does not tell the forwards of two members apart.
    @Override
    default Optional<Function<NetworkItem, SharedConfig>> history() {
        return Optional.empty();
    }

    @Override
    default List<String> path(S id) {
        return Stream.concat(collection(id.network()).stream(), Stream.of(id.name())).toList();
    }

    private List<String> collection(String network) {
        return Stream.of(descriptor().collection().split("/"))
                .map(segment -> segment.equals("*") ? network : segment)
                .toList();
    }

    @Override
    default String command(String verb, S id, StockCommands commands) {
        var verbs = descriptor().command() + " " + verb;
        return id.member().isEmpty()
                ? commands.of(verbs, id.network(), id.project(), id.name())
                : commands.of(
                        verbs, id.network(), id.project(), id.name(), "--target", id.member());
    }

    @Override
    default List<NetworkItem> list(ServerApi server) {
        return list(server, server.networks().listByProject(), Network::project);
    }

    @Override
    default List<NetworkItem> list(ServerApi server, ClusterImage image) {
        return list(
                server, image.definitions().networks(), network -> askedProject(network, image));
    }

    private List<NetworkItem> list(
            ServerApi server, List<Network> networks, Function<Network, String> project) {
        var owners = networks.stream().filter(this::hasCollection).toList();
        return Reads.each(owners, one -> entries(server, one, project.apply(one)).stream()).stream()
                .sorted(
                        Comparator.comparing(
                                one -> one.id().name() + " " + one.id().member(),
                                NaturalOrder.IGNORING_CASE))
                .toList();
    }

    /// Returns the project in which to read a network. A restricted client sees those of the
    /// default project only through a project that shares them.
    static String askedProject(Network network, ClusterImage image) {
        var definitions = image.definitions();
        return definitions.project(network.project()).isPresent()
                ? network.project()
                : definitions.projectNames().stream()
                        .filter(name ->
                                definitions
                                        .home(name, NetworkAcl.FEATURE)
                                        .equals(network.project()))
                        .findFirst()
                        .orElse(network.project());
    }

    /// Lists the items of one network; blocks.
    default List<NetworkItem> entries(ServerApi server, Network network, String project) {
        var path = collection(network.name());
        return Reads.ifFound(() -> server.collections().list(path, project, ObjectNode.class))
                .orElse(List.of())
                .stream()
                .map(entry ->
                        item(
                                id(
                                        network,
                                        entry.path(nameField()).asString(""),
                                        entry.path("location").asString("")),
                                entry))
                .toList();
    }

    private NetworkItem item(S id, ObjectNode entry) {
        return new NetworkItem(
                id,
                Json.mapper().treeToValue(entry, descriptor().writable()),
                entry.path("status").asString(""),
                entry.path("used_by").valueStream().map(JsonNode::asString).toList());
    }

    private Versioned<ObjectNode> entry(ServerApi server, S id) {
        return server.collections().at(id.member()).get(path(id), id.project(), ObjectNode.class);
    }

    @Override
    default Versioned<NetworkItem> get(ServerApi server, S id) {
        var read = entry(server, id);
        return new Versioned<>(item(id, read.value()), read.etag());
    }

    @Override
    default void create(ServerApi server, S id, U content) {
        ObjectNode entry = Json.mapper().valueToTree(content);
        server.collections()
                .at(id.member())
                .create(collection(id.network()), id.project(), entry.put(nameField(), id.name()));
    }

    /// Sends back the fields that it does not know. Compares the ETag itself, since Incus ignores
    /// `If-Match` here.
    @Override
    default void update(ServerApi server, S id, U update, String etag) {
        var present = entry(server, id);
        if (!etag.isEmpty() && !etag.equals(present.etag())) {
            throw new StepPlan.FailedException(Phrase.of("config.shared.outdated"));
        }
        ObjectNode known = Json.mapper().valueToTree(update);
        server.collections()
                .at(id.member())
                .update(path(id), id.project(), present.value().setAll(known), etag);
    }

    @Override
    default void delete(ServerApi server, S id) {
        server.collections().at(id.member()).delete(path(id), id.project());
    }
}
