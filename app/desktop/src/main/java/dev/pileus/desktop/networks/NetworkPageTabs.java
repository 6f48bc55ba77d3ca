package dev.pileus.desktop.networks;

import dev.pileus.api.Network;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.networks.NetworkSheet.RowAction;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.LoadBalancerKind;
import dev.pileus.model.networks.NetworkItemKind;
import dev.pileus.model.networks.NetworkPeerKind;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// The tabs of a network's page. No event reports leases, addresses in guests or health checks, so
/// a tab asks for them again as long as it is shown.
public final class NetworkPageTabs {
    private final ClusterContext context;

    public NetworkPageTabs(ClusterContext context) {
        this.context = context;
    }

    /// Registers the tabs and their actions until the connection ends.
    public void addTo(Inspector inspector) {
        new NetworkActions(context).offer();
        Stream.of(
                        tab(
                                "overview",
                                (_, _) -> true,
                                NetworkSheets::overview,
                                _ -> Optional.empty()),
                        tab("forwards", ForwardKind.INSTANCE, NetworkSheets::forwards),
                        tab("balancers", LoadBalancerKind.INSTANCE, NetworkSheets::balancers),
                        tab("acls", AclTarget::takesAcls, NetworkSheets::acls, this::aclCreation),
                        tab("peers", NetworkPeerKind.INSTANCE, NetworkSheets::peers),
                        tab(
                                "addresses",
                                (_, _) -> true,
                                NetworkSheets::addresses,
                                _ -> Optional.empty()))
                .forEach(tab -> inspector.addToPage(tab, context.lifetime()));
    }

    /// Offers a new ACL only if it would be created in the network's project.
    private Optional<RowAction> aclCreation(Subject network) {
        return Optional.of(new RowAction("acl.create", "acl.create", new Entity.Console()))
                .filter(_ -> context.home(NetworkAcl.FEATURE).equals(network.project()));
    }

    private DetailTab tab(
            String id, NetworkItemKind<?, ?> kind, Function<NetworkSurvey, NetworkSheet> sheet) {
        var action = NetworkActions.creation(kind);
        return tab(
                id,
                kind::isOffered,
                sheet,
                network -> Optional.of(new RowAction(action, action, network)));
    }

    private DetailTab tab(
            String id,
            BiPredicate<Network, ClusterImage> offered,
            Function<NetworkSurvey, NetworkSheet> sheet,
            Function<Subject, Optional<RowAction>> adding) {
        return new DetailTab(
                id,
                // Released keys keep their names.
                Phrase.of(id.equals("addresses") ? "definitions.leases" : "networks.tab." + id),
                subject ->
                        ResourceKinds.NETWORK
                                .find(subject, context.image())
                                .filter(network -> offered.test(network, context.image()))
                                .isPresent(),
                subject ->
                        (messages, shown) -> {
                            var view = new NetworkSheetView(context, messages);
                            var node = view.open(id, adding.apply(subject));
                            new NetworkPolling(context, subject, sheet, view::show, shown).start();
                            return node;
                        });
    }
}
