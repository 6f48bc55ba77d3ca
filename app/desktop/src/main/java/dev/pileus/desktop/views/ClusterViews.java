package dev.pileus.desktop.views;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.resources.ResourceViews;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import javafx.beans.property.SimpleObjectProperty;

/// Registers the table views of the open cluster with the main window.
public final class ClusterViews {
    private final Shell shell;
    private final ShownCluster cluster;
    private final Settings settings;
    private final Tasks tasks;

    public ClusterViews(Shell shell, ShownCluster cluster, Settings settings, Tasks tasks) {
        this.tasks = tasks;
        this.shell = shell;
        this.cluster = cluster;
        this.settings = settings;
    }

    /// Adds the views until the end of `lifetime`.
    public void add(Lifetime lifetime) {
        List<TableDefinition<?>> listings =
                List.of(
                        new MemberTable(cluster, tasks),
                        new InstanceTable(cluster.states()::usage),
                        new GroupTable(),
                        new CertificateTable(),
                        new OperationTable(),
                        new WarningTable());
        listings.forEach(listing -> shell.views().add(view(listing), lifetime));
        for (var resource : ResourceViews.ALL) {
            addWhileSupported(resource.kind(), view(ResourceTable.of(resource)), lifetime);
        }
        lifetime.follow(
                shell.views().shown(),
                view ->
                        view.ifPresent(shown ->
                                keepSelectionIf(one -> EntitySource.appearsIn(one, shown))));
        lifetime.follow(
                shell.projects().chosen(),
                _ -> keepSelectionIf(one -> shell.projects().shows(one.project())));
    }

    private void addWhileSupported(ResourceKind<?, ?, ?> kind, View view, Lifetime lifetime) {
        var shown = new SimpleObjectProperty<>(lifetime.child());
        lifetime.follow(
                cluster.image().map(kind::isSupported),
                supported -> {
                    shown.get().close();
                    shown.set(lifetime.child());
                    if (supported) {
                        shell.views().add(view, shown.get());
                    }
                });
    }

    /// Clears the selection if any selected entity is hidden, so that keys such as Delete cannot
    /// act on it.
    private void keepSelectionIf(Predicate<Subject> visible) {
        if (!shell.selection().entity().get().map(Subject::all).orElse(List.of()).stream()
                .allMatch(visible)) {
            shell.selection().clear();
        }
    }

    private <T> View view(TableDefinition<T> listing) {
        var name = listing.place().name().toLowerCase(Locale.ROOT);
        return new View(
                listing.place(),
                listing.icon(),
                Phrase.of("views." + name + ".title"),
                shell.projects()
                        .chosen()
                        .flatMap(project ->
                                cluster.image().map(image -> badge(listing, image, project))),
                (messages, lifetime) ->
                        Screens.VIEWS_TABLE.open(
                                messages,
                                new TableController<>(
                                        listing, shell, cluster, settings, messages, lifetime)));
    }

    /// Returns a table's row count for the navigation list. The badge has no number if the rows are
    /// loading or could not be read, since 0 would claim that there are none.
    private static CountBadge badge(
            TableDefinition<?> listing, ClusterImage image, String project) {
        var doubt = listing.doubt(image);
        if (doubt.filter(Doubt.Pending.class::isInstance).isPresent()) {
            return CountBadge.LOADING;
        }
        boolean unread = doubt.isPresent() && listing.rows(image).isEmpty();
        return unread
                ? CountBadge.NONE
                : project.isEmpty() ? listing.badge(image) : listing.badge(image, project);
    }
}
