package dev.pileus.model.networks;

import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A kind that passes the traffic for a listen address on to instances.
public interface ListenerKind<S extends NetworkItem.Id, U extends Record>
        extends NetworkItemKind<S, U> {
    List<PortRoute> routes(S id, U content);

    default List<PortRoute> routes(NetworkItem item) {
        return routes(subject(item), writable(item));
    }

    @Override
    default Optional<Phrase> fault(S id, U content, Network network) {
        return ListenerReview.fault(id, routes(id, content), network);
    }

    @Override
    default String nameField() {
        return "listen_address";
    }

    @Override
    default List<Effect> effectsOfEdit(S id, List<FieldChange> changes, ClusterImage image) {
        var after =
                find(id, image)
                        .map(item -> routes(subject(item), fromFields(fields(item).with(changes))))
                        .orElse(List.of());
        return closedPorts(id, after, image);
    }

    @Override
    default List<Effect> effectsOfDeletion(Subject id, ClusterImage image) {
        var effects = new ArrayList<>(NetworkItemKind.super.effectsOfDeletion(id, image));
        effects.addAll(closedPorts(id, List.of(), image));
        return effects;
    }

    /// Returns an effect for each listed route that has ports which the new routes lack.
    private List<Effect> closedPorts(Subject id, List<PortRoute> after, ClusterImage image) {
        return listedRoutes(id, image).stream()
                .flatMap(route -> route.closure(after).stream())
                .toList();
    }

    @Override
    default Optional<Record> inspect(ServerApi server, Subject subject, ClusterImage image) {
        var id = descriptor().subject().cast(subject);
        return image.definitions()
                .network(id.project(), id.network())
                .map(network -> NetworkSurvey.read(server, network, image));
    }

    private List<PortRoute> listedRoutes(Subject id, ClusterImage image) {
        return find(id, image).map(this::routes).orElse(List.of());
    }

    /// Returns the targets whose configuration holds their address. Plans do not know the leases.
    @Override
    default List<Instance> users(S id, ClusterImage image) {
        return image.definitions().network(id.project(), id.network()).stream()
                .map(network -> AddressBook.configured(network, image))
                .flatMap(book ->
                        listedRoutes(id, image).stream()
                                .flatMap(route -> route.targets().stream())
                                .flatMap(target ->
                                        book.holder(target.address(), id.member()).stream()))
                .map(AttachedNic::instance)
                .distinct()
                .toList();
    }

    /// Leaves the details to [#review], which also covers targets that are not among the users.
    @Override
    default List<Impact> impacts(
            S id, Instance user, List<FieldChange> changes, ClusterImage image) {
        return List.of(new Impact(Phrase.of("networks.plan.target"), false));
    }

    @Override
    default KindReview review(S id, Optional<U> after, ClusterImage image) {
        return image.definitions()
                .network(id.project(), id.network())
                .filter(network -> isOffered(network, image))
                .map(network ->
                        new ListenerReview(id, network, image)
                                .of(
                                        listedRoutes(id, image),
                                        after.map(content -> routes(id, content)).orElse(List.of()),
                                        after.flatMap(content -> fault(id, content, network))))
                .orElseGet(
                        () -> KindReview.refusal(Phrase.of("networks.plan.unfit", id.network())));
    }
}
