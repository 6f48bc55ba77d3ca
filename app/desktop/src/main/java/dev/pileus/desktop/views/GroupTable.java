package dev.pileus.desktop.views;

import dev.pileus.api.ClusterGroup;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.text.NaturalOrder;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;

/// Defines the table of cluster groups.
final class GroupTable implements TableDefinition<ClusterGroup> {
    @Override
    public View.Place place() {
        return View.Place.GROUPS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignG.GROUP;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.GROUPS;
    }

    @Override
    public List<Column<ClusterGroup>> columns() {
        return List.of(
                Column.of("name", ClusterGroup::name),
                Column.number("count", group -> group.members().size()),
                Column.of(
                        "members",
                        group ->
                                String.join(
                                        ", ",
                                        group.members().stream()
                                                .sorted(NaturalOrder.IGNORING_CASE)
                                                .toList())),
                Column.of("description", ClusterGroup::description));
    }

    @Override
    public String filter() {
        return "description:gpu";
    }

    @Override
    public List<ClusterGroup> rows(ClusterImage image) {
        return image.groups();
    }

    @Override
    public Entity entity(ClusterGroup row) {
        return new Entity.Group(row.name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("group.create");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.groups().size());
    }
}
