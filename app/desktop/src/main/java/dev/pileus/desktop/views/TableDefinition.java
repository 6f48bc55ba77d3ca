package dev.pileus.desktop.views;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;

/// Defines the table view for one kind of entity.
///
/// @param <T> the row type; a row that equals its previous value is not redrawn
interface TableDefinition<T> {
    /// Returns the view's identifier, which also forms its message keys, such as
    /// `views.members.title` and `views.members.none`.
    View.Place place();

    Ikon icon();

    /// Returns the part of the `ClusterImage` (members, instances, ...) that the rows are read
    /// from.
    UnreadPart.Part part();

    /// Returns why the rows may be incomplete or outdated; empty if they are current.
    default Optional<Doubt> doubt(ClusterImage image) {
        return Doubt.about(image, part());
    }

    List<Column<T>> columns();

    /// Returns the IDs of the columns that a narrow table hides, the least important first. By
    /// default these are all but the first two and the message, from the right, with the project
    /// last, since it tells rows of one name apart.
    default List<String> dispensable() {
        var all = columns();
        return all.subList(Math.min(2, all.size()), all.size()).reversed().stream()
                .map(Column::id)
                .filter(id -> !id.equals("message"))
                .sorted(Comparator.comparing("project"::equals))
                .toList();
    }

    /// Returns the IDs of the dispensable columns that are hidden while no row has a value.
    default Set<String> hiddenWhileBlank() {
        return Set.of();
    }

    /// Returns an example filter for the prompt of the filter field.
    String filter();

    /// Returns a warning if this filter may miss matching rows, because the filtered values are not
    /// loaded for all of them.
    default Optional<Phrase> filterCaution(String filter, int rows) {
        return Optional.empty();
    }

    List<T> rows(ClusterImage image);

    /// Returns the rows while a filter is typed. A table that joins entities lists them singly
    /// here, so that an action reaches only those that match.
    default List<T> rowsToFilter(ClusterImage image) {
        return rows(image);
    }

    /// Prepares the values that are computed only for the rows in sight.
    ///
    /// @param inSight gives the entities from the first visible row on; none while hidden
    /// @param changed has the rows read again
    /// @return runs whenever the cluster or the visible rows have changed
    default Runnable computeInSight(
            Supplier<Stream<Subject>> inSight, Runnable changed, Lifetime shown) {
        return () -> {};
    }

    /// Returns the entity that identifies a row across updates of the cluster state.
    Subject entity(T row);

    /// Returns the ID of the action behind the add button; empty if there is none.
    default Optional<String> adding() {
        return Optional.empty();
    }

    /// Returns the ID of the action behind the button beside it; empty if there is none.
    default Optional<String> secondary() {
        return Optional.empty();
    }

    /// Returns the content shown below the table, if any.
    default Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.empty();
    }

    CountBadge badge(ClusterImage image);

    /// Returns the row count for the navigation list while a single project is selected.
    default CountBadge badge(ClusterImage image, String project) {
        return badge(image);
    }
}
