package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;

/// Builds the cluster picker's menu: the known clusters, and the actions that add another one.
final class ClusterMenu {
    /// ID prefixes of the actions in this menu; all other actions work within a cluster.
    private static final Set<String> ABOUT_CLUSTERS =
            Set.of("connect", "fleet", "token", "sandbox", "cloud", "cluster", "planfile");

    /// The IDs of the actions by group, the most used first: other connections, the open cluster,
    /// its connection, and new clusters.
    private static final List<List<String>> GROUPS =
            List.of(
                    List.of("connect.add", "fleet.show", "token.check"),
                    List.of(
                            "cluster.diagnose",
                            "cluster.balance",
                            "planfile.open",
                            "cluster.report",
                            "cluster.certificate",
                            "cluster.repair"),
                    List.of("connect.login", "connect.mark", "connect.rename", "connect.logout"),
                    List.of("cluster.form", "cloud.build", "sandbox.up"));

    private final Shell shell;
    private final Messages messages;

    ClusterMenu(Shell shell, Messages messages) {
        this.shell = shell;
        this.messages = messages;
    }

    /// Returns whether an action concerns a cluster other than the open one, such as connecting or
    /// starting the sandbox.
    static boolean leadsElsewhere(Action action) {
        return isListed(action) && !action.id().startsWith("cluster.");
    }

    static boolean isListed(Action action) {
        return ABOUT_CLUSTERS.contains(action.id().split("\\.", 2)[0]);
    }

    /// Returns the offered actions of this menu in groups. Those without a group form the last one.
    static List<List<Action>> groups(Actions actions) {
        var remaining = new LinkedHashMap<String, Action>();
        actions.offeredFor(new Entity.Console()).stream()
                .filter(ClusterMenu::isListed)
                .forEach(action -> remaining.put(action.id(), action));
        var groups = new ArrayList<List<Action>>();
        for (var ids : GROUPS) {
            groups.add(ids.stream().map(remaining::remove).filter(Objects::nonNull).toList());
        }
        groups.add(List.copyOf(remaining.values()));
        groups.removeIf(List::isEmpty);
        return groups;
    }

    ContextMenu fresh() {
        var menu = new ContextMenu();
        menu.getStyleClass().add("cluster-menu");
        shell.clusters().offered().stream()
                .sorted(Comparator.comparing(ClusterEntry::origin))
                .map(this::item)
                .forEach(menu.getItems()::add);
        for (var group : groups(shell.actions())) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            group.forEach(action -> menu.getItems().add(command(action)));
        }
        return menu;
    }

    private MenuItem command(Action action) {
        var item = new MenuItem(null, line(Icons.of(action.icon()), label(action.title())));
        item.setId("picker-" + action.id().replace('.', '-'));
        item.setOnAction(_ -> shell.perform(action, new Entity.Console()));
        return item;
    }

    /// Creates the menu item of a cluster. The open cluster's item shows its live state and is
    /// disabled.
    private MenuItem item(ClusterEntry offered) {
        var open = shell.clusters().open().get().filter(now -> now.id().equals(offered.id()));
        var entry = open.orElse(offered);
        var dot = Widgets.dot(entry.tone());
        var name = Widgets.label(entry.name(), "picker-name");
        var detail = Widgets.label(messages.text(entry.detail()), "picker-detail");
        var line = line(dot, name, detail);
        offered.mark()
                .ifPresent(mark -> {
                    var pill = Widgets.label(messages.text(mark.text()), "pill");
                    ToneStyle.paint(pill, mark.tone());
                    line.getChildren().add(2, pill);
                });
        var item = new MenuItem(null, line);
        item.setOnAction(_ -> shell.clusters().pick(entry));
        item.setDisable(open.isPresent());
        return item;
    }

    private Label label(Phrase title) {
        return new Label(messages.text(title));
    }

    /// Puts the whole row into the item's graphic, since JavaFX would indent item texts by the
    /// width of the widest graphic.
    private static HBox line(Node... parts) {
        var line = Widgets.row(8, parts);
        line.getStyleClass().add("picker-line");
        return line;
    }
}
