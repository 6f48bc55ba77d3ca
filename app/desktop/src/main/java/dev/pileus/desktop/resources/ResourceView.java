package dev.pileus.desktop.resources;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.ResourceKind;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kordamp.ikonli.Ikon;

/// Declares how the window shows one kind of resource: in its table, the inspector and the search.
///
/// @param <T> the resource as the server reports it
public abstract class ResourceView<T> {
    private final ResourceKind<?, T, ?> kind;
    private final View.Place place;
    private final Ikon icon;

    protected ResourceView(ResourceKind<?, T, ?> kind, View.Place place, Ikon icon) {
        this.kind = kind;
        this.place = place;
        this.icon = icon;
    }

    /// The content of the shared table.
    ///
    /// @param filter an example for the prompt of the filter field
    /// @param adding the ID of the action behind the add button
    /// @param row adds what the columns show of the rest of the cluster; an equal row is not
    ///   redrawn
    public record Table<T, R>(
            String filter,
            String adding,
            List<Column<R>> columns,
            BiFunction<T, ClusterImage, R> row,
            Function<R, T> resource) {
        /// Returns a table whose rows are the resources themselves.
        public static <T> Table<T, T> of(String filter, String adding, List<Column<T>> columns) {
            return new Table<>(filter, adding, columns, (resource, _) -> resource, row -> row);
        }
    }

    public ResourceKind<?, T, ?> kind() {
        return kind;
    }

    public View.Place place() {
        return place;
    }

    public Ikon icon() {
        return icon;
    }

    public abstract Table<T, ?> table();

    public abstract PlainPage page(T resource, ClusterImage cluster);

    /// Returns the name that a search matches.
    public String name(T resource) {
        return kind().subject(resource).name();
    }

    /// Returns the text beside the name of a search hit.
    public abstract String detail(T resource);

    /// Returns an entity's page; empty if the cluster does not list it.
    public Optional<PlainPage> pageOf(Subject entity, ClusterImage cluster) {
        return kind().find(entity, cluster).map(found -> page(found, cluster));
    }
}
