package dev.pileus.desktop.views;

import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;

/// Defines the table view for one kind of entity.
///
/// @param <T> the row type; a row that equals its previous value is not redrawn
interface TableDefinition<T> {
    /// Returns the view's place, which also names its texts: `views.members.title`,
    /// `views.members.none`.
    View.Place place();

    Ikon icon();

    /// Returns the part of the cluster image that the rows are read from.
    UnreadPart.Part part();

    List<Column<T>> columns();

    /// Returns an example filter for the prompt of the filter field.
    String filter();

    /// Returns why a filter may miss some of the rows.
    default Optional<Phrase> filterCaution(String filter, int rows) {
        return Optional.empty();
    }

    List<T> rows(ClusterImage image);

    /// Returns the entity that identifies a row across cluster images.
    Entity entity(T row);

    /// Returns the ID of the action behind the add button; empty if there is none.
    default Optional<String> adding() {
        return Optional.empty();
    }

    /// Returns the ID of the action behind the import button; empty if there is none.
    default Optional<String> importing() {
        return Optional.empty();
    }

    /// Returns the content shown below the table, if any.
    default Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.empty();
    }

    CountBadge badge(ClusterImage image);

    /// Returns the badge while one project is chosen.
    default CountBadge badge(ClusterImage image, String project) {
        return badge(image);
    }
}
