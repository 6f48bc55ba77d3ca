package dev.pileus.desktop.resources;

import dev.pileus.api.Network;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.networks.BridgeFault;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/// Shows managed networks.
final class NetworkResourceView extends ResourceView<Network> {
    private static final int NAMED = 2;

    NetworkResourceView() {
        super(ResourceKinds.NETWORK, View.Place.NETWORKS, MaterialDesignL.LAN);
    }

    /// A network with its state, in which a lost bridge or a finding takes the place of `Created`.
    record Row(Network network, Tone tone, Phrase status) {
        static Row of(Network network, ClusterImage cluster) {
            var status = network.status();
            var listed = new Row(network, States.defined(status), States.definition(status));
            var worst =
                    PlacedFindings.in(cluster)
                            .worst(new Entity.Network(network.project(), network.name()));
            return BridgeFault.of(network, cluster)
                    .map(fault -> new Row(network, Tone.DANGER, fault.status()))
                    .or(() ->
                            worst.map(finding -> new Row(network, finding.tone(), finding.brief())))
                    .orElseGet(() -> listed.doubted(cluster));
        }

        /// Takes the green from a bridge whose state is unknown on a member that does not answer.
        private Row doubted(ClusterImage cluster) {
            if (tone != Tone.OK || !network.type().equals("bridge")) {
                return this;
            }
            var silent = States.silent(cluster).stream().sorted().toList();
            var unknown = Phrase.of("networks.bridge.unknown", Phrase.firstOf(silent, NAMED, ", "));
            return silent.isEmpty() ? this : new Row(network, Tone.NEUTRAL, unknown);
        }

        String config(String key) {
            return network.config().getOrDefault(key, "");
        }
    }

    @Override
    public Table<Network, Row> table() {
        return new Table<>(
                "type:bridge",
                "network.create",
                List.of(
                        Column.<Row>of("name", row -> row.network().name()).dotted(Row::tone),
                        Column.word("status", Row::status, row -> row.network().status()),
                        Column.of("type", row -> row.network().type()),
                        Column.of("ipv4", row -> row.config("ipv4.address")),
                        Column.of("ipv6", row -> row.config("ipv6.address")),
                        Column.number("count", row -> row.network().locations().size()),
                        Column.number("users", row -> row.network().usedBy().size()),
                        Column.of("project", row -> row.network().project()),
                        Column.of("description", row -> row.network().description())),
                Row::of,
                Row::network);
    }

    @Override
    public PlainPage page(Network network, ClusterImage cluster) {
        var row = Row.of(network, cluster);
        return new PlainPage(
                Phrase.verbatim(network.name()),
                row.tone(),
                PlainPage.joined(
                        Phrase.verbatim(network.type()),
                        Phrase.verbatim(NetworkSurvey.subnets(network)),
                        row.status()),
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
