package dev.pileus.desktop.inspector;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.Views;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Shows the details of the selected entity. Clears the selection when that entity disappears from
/// the cluster.
public final class Inspector implements Content {
    private final Shell shell;
    private final ShownCluster cluster;
    private final Tasks tasks;
    private final ObservableList<DetailTab> tabs = FXCollections.observableArrayList();

    private final List<DetailTab> pageTabs = new ArrayList<>();
    private final StringProperty openTab = new SimpleStringProperty("");

    public Inspector(Shell shell, ShownCluster cluster, Tasks tasks) {
        this.shell = shell;
        this.cluster = cluster;
        this.tasks = tasks;
    }

    /// Registers an additional inspector tab until `owner` ends.
    public void add(DetailTab tab, Lifetime owner) {
        tabs.add(tab);
        owner.atEnd(() -> tabs.remove(tab));
    }

    /// Registers a tab that only pages have, until `owner` ends. There it replaces the inspector's
    /// tab with the same ID, or the overview.
    public void addToPage(DetailTab tab, Lifetime owner) {
        pageTabs.add(tab);
        owner.atEnd(() -> pageTabs.remove(tab));
    }

    /// Returns the page of an instance, profile, project, network or pool; empty for other kinds.
    public Optional<Views.EntityPage> page(Subject subject) {
        return switch (subject) {
            case Entity.Instance _,
                    Entity.Profile _,
                    Entity.Project _,
                    Entity.Network _,
                    Entity.StoragePool _ -> {
                var tab = new SimpleStringProperty("");
                yield Optional.of(
                        new Views.EntityPage(
                                subject,
                                EntitySource.Kind.of(subject).home(),
                                tab,
                                (messages, shown) ->
                                        new EntityPageView(shell, subject, messages, shown)
                                                .open(
                                                        cluster.states().image(),
                                                        pageTabs,
                                                        tabs,
                                                        tab)));
            }
            default -> Optional.empty();
        };
    }

    /// Returns the properties that the inspector shows of an instance.
    public static List<Fact> facts(Instance instance, ClusterImage image) {
        return InstanceController.summary(instance, image).facts();
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var place = new StackPane();
        var book =
                new PageBook(
                        shell,
                        cluster,
                        messages,
                        tasks,
                        tabs,
                        openTab,
                        lifetime,
                        place.getChildren());
        var inspected =
                shell.views()
                        .page()
                        .flatMap(page ->
                                shell.selection()
                                        .entity()
                                        .map(selected -> selected.filter(_ -> page.isEmpty())));
        lifetime.follow(inspected, book::turnTo);
        var states = cluster.states();
        states.watch(
                () -> shell.selection().entity().get().stream().flatMap(one -> one.all().stream()),
                lifetime);
        lifetime.follow(shell.selection().entity(), _ -> states.update());
        lifetime.follow(states.image(), book::update);
        lifetime.follow(shell.actions().all(), book::refresh);
        var closable = new StackPane(place, closeButton(messages));
        closable.getStylesheets().add(Widgets.styleSheet("/css/inspector-close.css"));
        return closable;
    }

    private Button closeButton(Messages messages) {
        var close = Widgets.button("inspector-close", "", shell.selection()::clear);
        close.getStyleClass().add("plain");
        close.setGraphic(Icons.of(MaterialDesignC.CLOSE));
        close.setAccessibleText(messages.text("frame.closeInspector"));
        close.setTooltip(Widgets.tooltip(close.getAccessibleText()));
        close.setFocusTraversable(false);
        StackPane.setAlignment(close, Pos.TOP_RIGHT);
        StackPane.setMargin(close, new Insets(12, 10, 0, 0));
        return close;
    }
}
