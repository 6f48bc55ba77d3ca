package dev.pileus.desktop.inspector;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.Pane;

/// Shows the actions for the inspected entity: up to three as buttons, and all in the menu. Hides
/// the button row if there are none.
final class ActionButtons {
    private static final int BUTTONS = 3;

    private final Actions actions;
    private final Messages messages;
    private final Pane place;
    private final MenuButton menu;
    private final Label note;
    private List<Offer> shown = List.of();
    private Predicate<Action> menuOnly = _ -> false;

    /// Creates the inspector's action buttons, hidden until an entity has actions.
    ///
    /// @param note shows why the disabled buttons are unavailable
    ActionButtons(Actions actions, Messages messages, Pane place, MenuButton menu, Label note) {
        this.actions = actions;
        this.messages = messages;
        this.place = place;
        this.menu = menu;
        this.note = note;
        show(List.of(), new Entity.Console());
    }

    /// An action and the reason why it is disabled, which is empty if it is enabled.
    private record Offer(Action action, String hindrance) {}

    /// Gives no button to some actions, which stay in the menu.
    void keepInMenu(Predicate<Action> which) {
        menuOnly = which;
    }

    void offer(Subject entity) {
        var offered =
                actions.offeredFor(entity).stream()
                        .filter(action -> action.section() != Action.Section.NONE)
                        .map(action -> new Offer(action, hindrance(action, entity)))
                        .toList();
        if (!offered.equals(shown)) {
            show(offered, entity);
        }
    }

    private String hindrance(Action action, Subject entity) {
        return action.hindrance(entity).map(messages::text).orElse("");
    }

    private void show(List<Offer> offered, Subject entity) {
        shown = offered;
        var all = offered.stream().map(Offer::action).toList();
        menu.setVisible(!offered.isEmpty());
        place.getParent().setVisible(!offered.isEmpty());
        place.getParent().setManaged(!offered.isEmpty());
        menu.getItems().setAll(ActionMenu.items(all, entity, messages));
        // The first destructive action is the last button of the row.
        var eligible = offered.stream().filter(one -> !menuOnly.test(one.action())).toList();
        long harmless = eligible.stream().takeWhile(one -> !one.action().danger()).count();
        var first = eligible.stream().limit(Math.min(BUTTONS, harmless + 1)).toList();
        place.getChildren().setAll(first.stream().map(one -> button(one, entity)).toList());
        var reasons =
                first.stream()
                        .map(Offer::hindrance)
                        .filter(why -> !why.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("\n"));
        note.setText(reasons);
        Widgets.show(note, !reasons.isEmpty());
    }

    private Button button(Offer offer, Subject entity) {
        var action = offer.action();
        var button = new Button(messages.text(action.title()));
        button.setId("do-" + action.id().replace('.', '-'));
        if (action.danger()) {
            button.getStyleClass().add("dangerous");
        } else if (action.section() == Action.Section.MAIN) {
            button.getStyleClass().add("accent");
        }
        Widgets.stretch(button);
        button.setDisable(!offer.hindrance().isEmpty());
        button.setOnAction(_ -> action.run().accept(entity));
        return button;
    }
}
