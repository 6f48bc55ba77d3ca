package dev.pileus.desktop.actions;

import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Builds menu items from actions, so that menus look the same in every view.
public final class ActionMenu {
    /// The keys of the titles of the sections that are submenus.
    private static final Map<Action.Section, String> SUBMENUS =
            Map.of(
                    Action.Section.TRANSFER,
                    "actions.transfer",
                    Action.Section.MORE,
                    "actions.more");

    /// In bytes, so that the wider characters of Japanese count more.
    private static final int LONG_REASON = 50;

    private ActionMenu() {}

    /// Returns one item per action, in sections with separators and the destructive ones last. A
    /// disabled item includes the reason in its title. A submenu of one item is replaced by that
    /// item.
    public static List<MenuItem> items(List<Action> actions, Subject entity, Messages messages) {
        var sections =
                actions.stream()
                        .filter(action -> action.section() != Action.Section.NONE)
                        .collect(
                                Collectors.groupingBy(
                                        ActionMenu::position, TreeMap::new, Collectors.toList()));
        var items = new ArrayList<MenuItem>();
        for (var section : sections.entrySet()) {
            var title = SUBMENUS.get(section.getKey());
            var entries =
                    section.getValue().stream()
                            .map(action -> item(action, entity, messages))
                            .toList();
            if (title == null && !items.isEmpty()) {
                items.add(new SeparatorMenuItem());
            }
            if (title == null || entries.size() == 1) {
                items.addAll(entries);
            } else {
                items.add(new Menu(messages.text(title), null, entries.toArray(MenuItem[]::new)));
            }
        }
        return items;
    }

    /// Shows a shortcut at the right edge of an item, without binding it.
    public static void showKeys(MenuItem item, KeyCombination keys) {
        item.setAccelerator(new ShownKeys(Workstation.current().name(keys)));
    }

    private static Action.Section position(Action action) {
        return action.danger() ? Action.Section.DESTROY : action.section();
    }

    private static MenuItem item(Action action, Subject entity, Messages messages) {
        var hindrance = action.hindrance(entity);
        var plain = messages.text(action.title());
        var title =
                hindrance
                        .map(messages::text)
                        .map(ActionMenu::brief)
                        .map(why -> messages.text("actions.hindered", plain.replace("…", ""), why))
                        .orElse(plain);
        var item = new MenuItem(title, Icons.of(action.icon()));
        action.keys().ifPresent(keys -> showKeys(item, keys));
        item.setDisable(hindrance.isPresent());
        item.setId("menu-" + action.id().replace('.', '-'));
        if (action.danger()) {
            item.getStyleClass().add("dangerous");
        }
        item.setOnAction(_ -> action.run().accept(entity));
        return item;
    }

    /// Returns the first sentence of a long reason, since a menu is as wide as its longest item.
    private static String brief(String reason) {
        return reason.getBytes(StandardCharsets.UTF_8).length <= LONG_REASON
                ? reason
                : reason.split("(?<=\\.) |(?<=。)", 2)[0];
    }

    /// A menu accelerator that is displayed but never matches: a real one would also fire while the
    /// user types in a field.
    private static final class ShownKeys extends KeyCombination {
        private final String text;

        ShownKeys(String text) {
            this.text = text;
        }

        @Override
        public boolean match(KeyEvent event) {
            return false;
        }

        @Override
        public String getDisplayText() {
            return text;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ShownKeys keys && keys.text.equals(text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }
}
