package dev.pileus.desktop.views;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.resource.ResourceView;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;

/// Defines the table of a registered kind of resource.
record ResourceTable<T>(
        ResourceKind<?, T, ?> kind,
        View.Place place,
        Ikon icon,
        List<Column<T>> columns,
        String filter,
        Optional<String> adding)
        implements TableDefinition<T> {
    static <T> Optional<TableDefinition<T>> of(ResourceView<T> view) {
        return view.table()
                .map(table ->
                        new ResourceTable<>(
                                view.kind(),
                                view.place(),
                                view.icon(),
                                table.columns(),
                                table.filter(),
                                Optional.of(table.adding())));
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
    public List<T> rows(ClusterImage image) {
        return kind.in(image);
    }

    @Override
    public Subject entity(T row) {
        return kind.subject(row);
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(rows(image).size());
    }

    @Override
    public CountBadge badge(ClusterImage image, String project) {
        return CountBadge.of(
                rows(image).stream()
                        .filter(row -> kind.serves(entity(row), project, image.definitions()))
                        .count());
    }
}
