package dev.pileus.desktop.resource;

import dev.pileus.api.Network;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.internal.network.NetworkSurvey;
import dev.pileus.model.internal.resource.ResourceKinds;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.GuidePage.Table;
import dev.pileus.model.text.Phrase;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/// Shows managed networks.
final class NetworkResourceView extends ResourceView<Network> {
    NetworkResourceView() {
        super(ResourceKinds.NETWORK, View.Place.NETWORKS, MaterialDesignL.LAN);
    }

    @Override
    public Table<Network, ?> table() {
        return Table.of(
                "type:bridge",
                "network.create",
                List.of(
                        Column.of("name", Network::name)
                                .dotted(network -> States.defined(network.status())),
                        Column.word(
                                "status",
                                network -> States.definition(network.status()),
                                Network::status),
                        Column.of("type", Network::type),
                        Column.of(
                                "ipv4",
                                network -> network.config().getOrDefault("ipv4.address", "")),
                        Column.of(
                                "ipv6",
                                network -> network.config().getOrDefault("ipv6.address", "")),
                        Column.number("count", network -> network.locations().size()),
                        Column.number("users", network -> network.usedBy().size()),
                        Column.of("project", Network::project),
                        Column.of("description", Network::description)));
    }

    @Override
    public PlainPage page(Network network, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(network.name()),
                States.defined(network.status()),
                PlainPage.joined(
                        Phrase.verbatim(network.type()),
                        Phrase.verbatim(NetworkSurvey.subnets(network)),
                        States.definition(network.status())),
                List.of(
                        Fact.of(
                                "inspector.ipv4",
                                network.config().getOrDefault("ipv4.address", "")),
                        Fact.of(
                                "inspector.ipv6",
                                network.config().getOrDefault("ipv6.address", "")),
                        Fact.of("inspector.group.members", PlainPage.sorted(network.locations())),
                        Fact.of("inspector.project", network.project()),
                        UsedByLines.fact(network.usedBy()),
                        Fact.of("inspector.description", network.description())));
    }

    @Override
    public String detail(Network network) {
        return network.type();
    }
}
