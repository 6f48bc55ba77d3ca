package dev.pileus.desktop.views;

import dev.pileus.api.Network;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/// Defines the table of the managed networks of all projects.
final class NetworkTable implements TableDefinition<Network> {
    @Override
    public View.Place place() {
        return View.Place.NETWORKS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignL.LAN;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.NETWORKS;
    }

    @Override
    public List<Column<Network>> columns() {
        return List.of(
                Column.of("name", Network::name)
                        .dotted(network -> States.defined(network.status())),
                Column.word(
                        "status", network -> States.definition(network.status()), Network::status),
                Column.of("type", Network::type),
                Column.of("ipv4", network -> network.config().getOrDefault("ipv4.address", "")),
                Column.of("ipv6", network -> network.config().getOrDefault("ipv6.address", "")),
                Column.number("count", network -> network.locations().size()),
                Column.number("users", network -> network.usedBy().size()),
                Column.of("project", Network::project),
                Column.of("description", Network::description));
    }

    @Override
    public String filter() {
        return "type:bridge";
    }

    @Override
    public List<Network> rows(ClusterImage image) {
        return image.definitions().networks();
    }

    @Override
    public Entity entity(Network row) {
        return new Entity.Network(row.project(), row.name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("network.create");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.definitions().networks().size());
    }
}
