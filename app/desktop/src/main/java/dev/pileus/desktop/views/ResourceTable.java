package dev.pileus.desktop.views;

import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.resources.ResourceView;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.ResourceKind;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;

/// Defines the table of a registered kind of resource.
record ResourceTable<T, R>(
        ResourceKind<?, T, ?> kind, View.Place place, Ikon icon, ResourceView.Table<T, R> table)
        implements TableDefinition<R> {
    static <T> TableDefinition<?> of(ResourceView<T> view) {
        return new ResourceTable<>(view.kind(), view.place(), view.icon(), view.table());
    }

    @Override
    public List<Column<R>> columns() {
        return table.columns();
    }

    @Override
    public String filter() {
        return table.filter();
    }

    @Override
    public Optional<String> adding() {
        return Optional.of(table.adding());
    }

    @Override
    public Optional<Content> footer(Shell shell, ShownCluster cluster) {
        Content usage =
                (messages, shown) -> new PoolUsageGrid(shell, cluster, messages, shown).node();
        return place == View.Place.STORAGE ? Optional.of(usage) : Optional.empty();
    }

    @Override
    public UnreadPart.Part part() {
        return kind.descriptor().part();
    }

    @Override
    public Optional<Doubt> doubt(ClusterImage image) {
        return kind.doubt(image);
    }

    @Override
    public List<R> rows(ClusterImage image) {
        return kind.in(image).stream().map(one -> table.row().apply(one, image)).toList();
    }

    @Override
    public Subject entity(R row) {
        return kind.subject(table.resource().apply(row));
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(kind.in(image).size());
    }

    @Override
    public CountBadge badge(ClusterImage image, String project) {
        return CountBadge.of(
                kind.in(image).stream()
                        .filter(one -> kind.serves(kind.subject(one), project, image.definitions()))
                        .count());
    }
}
