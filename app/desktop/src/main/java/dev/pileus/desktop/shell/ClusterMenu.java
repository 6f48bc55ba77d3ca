package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Builds the cluster picker's menu: the known clusters, and the actions on whole clusters.
final class ClusterMenu {
    /// ID prefixes of the actions in this menu; all other actions work within a cluster.
    private static final Set<String> ABOUT_CLUSTERS =
            Set.of("connect", "fleet", "token", "sandbox", "cloud", "cluster", "planfile");

    /// The groups of this menu's actions. All but the first are submenus.
    enum Group {
        USUAL,
        CLUSTER,
        CONNECTIONS,
        NEW;

        static Group of(Action action) {
            return switch (action.id()) {
                case "connect.add", "fleet.show", "connect.mark" -> USUAL;
                case "cluster.form", "cloud.build", "sandbox.up" -> NEW;
                case "planfile.open", "connect.rename" -> CLUSTER;
                default -> action.id().startsWith("cluster.") ? CLUSTER : CONNECTIONS;
            };
        }
    }

    /// The IDs of the actions that lead their groups, the most used first.
    private static final List<String> LEADING =
            List.of(
                    "connect.add",
                    "fleet.show",
                    "cluster.diagnose",
                    "cluster.balance",
                    "planfile.open",
                    "cluster.report",
                    "connect.login",
                    "connect.rename",
                    "connect.edit",
                    "cluster.form",
                    "cloud.build");

    private final Shell shell;
    private final Messages messages;

    ClusterMenu(Shell shell, Messages messages) {
        this.shell = shell;
        this.messages = messages;
    }

    static boolean isListed(Action action) {
        return ABOUT_CLUSTERS.contains(action.id().split("\\.", 2)[0]);
    }

    /// Returns the offered actions of this menu by group, without the empty groups.
    static Map<Group, List<Action>> groups(Actions actions) {
        return actions.offeredFor(new Entity.Console()).stream()
                .filter(ClusterMenu::isListed)
                .sorted(Comparator.comparingInt(ClusterMenu::rank))
                .collect(
                        Collectors.groupingBy(
                                Group::of, () -> new EnumMap<>(Group.class), Collectors.toList()));
    }

    private static int rank(Action action) {
        int index = LEADING.indexOf(action.id());
        return index < 0 ? LEADING.size() : index;
    }

    ContextMenu fresh() {
        var menu = new ContextMenu();
        menu.getStyleClass().add("cluster-menu");
        shell.clusters().offered().stream()
                .sorted(Comparator.comparing(ClusterEntry::origin))
                .map(this::item)
                .forEach(menu.getItems()::add);
        if (!menu.getItems().isEmpty()) {
            menu.getItems().add(new SeparatorMenuItem());
        }
        groups(shell.actions())
                .forEach((group, actions) -> menu.getItems().addAll(items(group, actions)));
        return menu;
    }

    private List<MenuItem> items(Group group, List<Action> actions) {
        var commands = actions.stream().map(this::command).toList();
        return switch (group) {
            case USUAL -> commands;
            case CLUSTER ->
                    submenu("shell.picker.cluster", MaterialDesignS.SERVER_NETWORK, commands);
            case CONNECTIONS ->
                    submenu("shell.picker.connections", MaterialDesignL.LAN_CONNECT, commands);
            case NEW -> submenu("shell.picker.new", MaterialDesignP.PLUS_BOX_OUTLINE, commands);
        };
    }

    private List<MenuItem> submenu(String key, Ikon icon, List<MenuItem> commands) {
        var menu = new Menu(null, line(Icons.of(icon), label(Phrase.of(key))));
        menu.getItems().setAll(commands);
        return List.of(menu);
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
