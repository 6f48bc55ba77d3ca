package dev.pileus.desktop.shell;

import dev.pileus.client.ThisProgram;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;

/// Builds the menu of the settings button.
final class SettingsMenu {
    private final Shell shell;
    private final Messages messages;

    SettingsMenu(Shell shell, Messages messages) {
        this.shell = shell;
        this.messages = messages;
    }

    List<MenuItem> items() {
        var items = new ArrayList<>(appearance(ActionMenu::showKeys));
        items.add(new SeparatorMenuItem());
        items.addAll(helpItems());
        return items;
    }

    /// Returns the items for the panes, the theme and the language.
    ///
    /// @param shortcuts gives an item its shortcut
    List<MenuItem> appearance(BiConsumer<MenuItem, KeyCombination> shortcuts) {
        var inspector = pane("shell.settings.inspector", shell.inspectorOpen());
        var activity = pane("shell.settings.activity", shell.activityOpen());
        shortcuts.accept(inspector, shell.look().workstation().shortcut("I"));
        shortcuts.accept(activity, shell.look().workstation().shortcut("J"));
        return List.of(inspector, activity, new SeparatorMenuItem(), looks(), languages());
    }

    List<MenuItem> helpItems() {
        return List.of(
                help("settings-guide", "shell.help.guide", HelpDialog.guide(shell)),
                help("settings-keys", "shell.help.keys", HelpDialog.keys(shell)),
                Widgets.item(
                        "settings-log",
                        messages.text("report.log.open"),
                        () -> shell.actions().run(Shell.OPEN_LOG)),
                version());
    }

    private MenuItem help(String id, String key, Content dialog) {
        return Widgets.item(id, messages.text(key), () -> shell.dialog().set(Optional.of(dialog)));
    }

    private MenuItem version() {
        var item = new MenuItem(messages.text("shell.version", ThisProgram.VERSION));
        item.setId("settings-version");
        item.setDisable(true);
        return item;
    }

    private MenuItem pane(String key, BooleanProperty open) {

        var item = new CheckMenuItem(messages.text(key));

        item.setSelected(open.get());
        item.setOnAction(_ -> open.set(item.isSelected()));
        return item;
    }

    private Menu looks() {
        var menu = new Menu(messages.text("shell.settings.theme"));
        for (var theme : Theme.values()) {
            var item = new RadioMenuItem(messages.text("shell.theme." + theme.code()));
            item.setSelected(shell.look().theme().get() == theme);
            item.setOnAction(_ -> shell.look().show(theme));
            menu.getItems().add(item);
        }
        return menu;
    }

    private Menu languages() {
        var menu = new Menu(messages.text("shell.settings.language"));
        for (var language : Language.values()) {
            var item = new RadioMenuItem(language.ownName());
            item.setSelected(messages.language() == language);
            item.setOnAction(_ -> shell.speak(language));
            menu.getItems().add(item);
        }
        return menu;
    }
}
