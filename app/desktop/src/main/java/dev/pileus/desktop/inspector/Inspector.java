package dev.pileus.desktop.inspector;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.text.Messages;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;

/// Shows the details of the selected entity. Clears the selection when that entity disappears from
/// the cluster.
public final class Inspector implements Content {
    private final Shell shell;
    private final ShownCluster cluster;
    private final Tasks tasks;
    private final ObservableList<DetailTab> tabs = FXCollections.observableArrayList();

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

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var place = new StackPane();
        var book =
                new PageBook(shell, messages, tasks, tabs, openTab, lifetime, place.getChildren());
        lifetime.follow(shell.selection().entity(), book::turnTo);
        var states = cluster.states();
        states.watch(
                () -> shell.selection().entity().get().stream().flatMap(one -> one.all().stream()),
                lifetime);
        lifetime.follow(shell.selection().entity(), _ -> states.update());
        lifetime.follow(states.image(), book::update);
        lifetime.follow(shell.actions().all(), book::refresh);
        return place;
    }
}
