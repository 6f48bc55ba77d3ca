package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The menu bar of macOS, built from the registered actions and views.
///
/// Its accelerators are keys that [WindowKeys] consumes first, so none fires twice. Keys that also
/// edit text, such as E, Cmd+Z and Cmd+Backspace, are no accelerators.
final class MacMenuBar {
    private static final int NUMBERED_VIEWS = 9;

    private final Shell shell;
    private final WindowKeys keys;
    private final Lifetime lifetime;
    private final MenuBar bar = new MenuBar();
    private final List<Runnable> refills = new ArrayList<>();
    private boolean scheduled;

    MacMenuBar(Shell shell, WindowKeys keys, Lifetime lifetime) {
        this.shell = shell;
        this.keys = keys;
        this.lifetime = lifetime;
        bar.setUseSystemMenuBar(true);
        add("shell.menu.cluster", this::cluster);
        add("shell.menu.edit", this::edit);
        add("shell.menu.view", this::view);
        add("shell.menu.actions", this::consoleActions);
        add("shell.menu.selection", this::selection);
        add("shell.help", messages -> new SettingsMenu(shell, messages).helpItems());
        lifetime.follow(shell.actions().all(), this::refillLater);
        lifetime.follow(shell.views().all(), this::refillLater);
        lifetime.follow(shell.clusters().open().map(Optional::isPresent), _ -> refillLater());
        lifetime.follow(shell.selection().entity(), _ -> refillLater());
        lifetime.follow(
                shell.dialog(),
                _ -> {
                    bar.getMenus().forEach(this::disableUnderDialog);
                    refillLater();
                });
    }

    Node node() {
        return bar;
    }

    private void add(String title, Function<Messages, List<MenuItem>> content) {
        var menu = new Menu();
        lifetime.follow(shell.messages(), messages -> menu.setText(messages.text(title)));
        Runnable refill =
                () -> {
                    var messages = shell.messages().get();
                    var items = content.apply(messages);
                    items.forEach(item -> item.setMnemonicParsing(false));
                    menu.getItems()
                            .setAll(items.isEmpty() ? List.of(placeholder(messages)) : items);
                    disableUnderDialog(menu);
                };
        // What an action allows depends on the cluster's state, which is read as the menu opens.
        menu.setOnShowing(_ -> refill.run());
        refills.add(refill);
        bar.getMenus().add(menu);
    }

    /// Refills the menus once for a series of changes: a connection registers dozens of actions.
    private void refillLater() {
        if (!scheduled) {
            scheduled = true;
            FxThread.later(() -> {
                scheduled = false;
                if (!lifetime.hasEnded()) {
                    refills.forEach(Runnable::run);
                }
            });
        }
    }

    /// Keeps dialogs modal: their overlay does not cover the system's menu bar.
    private void disableUnderDialog(Menu menu) {
        if (shell.dialog().get().isPresent()) {
            menu.getItems().forEach(item -> item.setDisable(true));
        }
    }

    private List<MenuItem> cluster(Messages messages) {
        var items = new ArrayList<MenuItem>();
        for (var group : ClusterMenu.groups(shell.actions()).values()) {
            if (!items.isEmpty()) {
                items.add(new SeparatorMenuItem());
            }
            group.forEach(action ->
                    items.addAll(
                            ActionMenu.items(List.of(action), new Entity.Console(), messages)));
        }
        var clusters = shell.clusters();
        if (!clusters.offered().isEmpty()) {
            items.add(new SeparatorMenuItem());
        }
        for (var entry : clusters.offered()) {
            var mark = entry.mark().map(pill -> " · " + messages.text(pill.text())).orElse("");
            var item = Widgets.item(entry.name() + mark, () -> clusters.pick(entry));
            item.setDisable(
                    clusters.open().get().filter(open -> open.id().equals(entry.id())).isPresent());
            items.add(item);
        }
        return items;
    }

    private List<MenuItem> edit(Messages messages) {
        var undo = Widgets.item(messages.text("shell.menu.undo"), keys::undoes);
        undo.setDisable(
                shell.notices().stream()
                        .flatMap(notice -> notice.choices().stream())
                        .noneMatch(choice -> choice.role() == WindowNotice.Choice.Role.UNDO));
        var search = Widgets.item(messages.text("shell.search"), keys::searches);
        search.setAccelerator(Workstation.MAC.shortcut("K"));
        return List.of(undo, search);
    }

    private List<MenuItem> view(Messages messages) {
        var items = new ArrayList<MenuItem>();
        if (shell.clusters().open().get().isPresent()) {
            for (var view : shell.views().entries()) {
                int index = items.size();
                var item = Widgets.item(messages.text(view.title()), () -> keys.showsView(index));
                if (index < NUMBERED_VIEWS) {
                    item.setAccelerator(Workstation.MAC.shortcut(String.valueOf(index + 1)));
                }
                items.add(item);
            }
            items.add(new SeparatorMenuItem());
        }
        items.addAll(new SettingsMenu(shell, messages).appearance(MenuItem::setAccelerator));
        return items;
    }

    private List<MenuItem> consoleActions(Messages messages) {
        var console = new Entity.Console();
        var actions =
                shell.actions().offeredFor(console).stream()
                        .filter(action -> !ClusterMenu.isListed(action))
                        .toList();
        return ActionMenu.items(actions, console, messages);
    }

    private List<MenuItem> selection(Messages messages) {
        return shell.selection()
                .entity()
                .get()
                .map(entity ->
                        ActionMenu.items(shell.actions().offeredFor(entity), entity, messages))
                .orElse(List.of());
    }

    private static MenuItem placeholder(Messages messages) {
        var item = new MenuItem(messages.text("shell.menu.empty"));
        item.setDisable(true);
        return item;
    }
}
