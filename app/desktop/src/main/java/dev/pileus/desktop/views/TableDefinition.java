package dev.pileus.desktop.views;

import dev.pileus.desktop.actions.Entity;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;

/// One kind of thing as a table.
///
/// @param <T> a row; equal rows need no drawing
interface TableDefinition<T> {
    /// Also names its texts: `views.members.title`, `views.members.none`.
    View.Place place();

    Ikon icon();

    /// The part of the image that the rows are read from.
    UnreadPart.Part part();

    List<Column<T>> columns();

    /// A filter that makes sense here, as an example.
    String filter();

    /// Returns why a filter may miss some of the rows.
    default Optional<Phrase> filterCaution(String filter, int rows) {
        return Optional.empty();
    }

    List<T> rows(ClusterImage image);

    /// What makes a row the same row in a later image.
    Entity entity(T row);

    /// The action that makes another one; empty where there is none.
    default Optional<String> adding() {
        return Optional.empty();
    }

    /// Returns what stands below the table.
    default Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.empty();
    }

    CountBadge badge(ClusterImage image);

    /// Returns the badge while one project is chosen.
    default CountBadge badge(ClusterImage image, String project) {
        return badge(image);
    }
}
