package dev.pileus.desktop.resource;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;

/// Declares how the window shows one kind of resource: in its table, the inspector and the search.
///
/// @param <T> the resource as the server reports it
public interface ResourceView<T> {
    /// The content of the shared table.
    ///
    /// @param filter an example for the prompt of the filter field
    /// @param adding the ID of the action behind the add button
    record Table<T>(String filter, String adding, List<Column<T>> columns) {}

    ResourceKind<?, T, ?> kind();

    View.Place place();

    Ikon icon();

    /// Returns the table; empty if the kind has its own, with rows that hold more than the
    /// resource.
    default Optional<Table<T>> table() {
        return Optional.empty();
    }

    PlainPage page(T resource, ClusterImage cluster);

    /// Returns the name that a search matches.
    default String name(T resource) {
        return kind().subject(resource).name();
    }

    /// Returns the text beside the name of a search hit.
    String detail(T resource);

    /// Returns an entity's page; empty if the cluster does not list it.
    default Optional<PlainPage> pageOf(Subject entity, ClusterImage cluster) {
        return kind().find(entity, cluster).map(found -> page(found, cluster));
    }
}
