package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.model.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/// A row of toggle buttons of which exactly one is selected, each with its own content.
///
/// @param contents shows the content of the selected button
record ChoiceRow(Node buttons, Node contents) {
    static <E> ChoiceRow of(
            Messages messages,
            ObjectProperty<E> chosen,
            List<Choice<E>> choices,
            Lifetime lifetime) {
        var buttons = new LinkedHashMap<Choice<E>, ToggleButton>();
        for (var choice : choices) {
            var button = new ToggleButton(messages.text(choice.title()));
            button.setId(choice.id());
            button.getStyleClass().add(pill(choices.indexOf(choice), choices.size()));
            button.setOnAction(_ -> {
                chosen.set(choice.value());
                press(buttons, choice.value());
                WizardController.firstInput(choice.content().node()).ifPresent(Node::requestFocus);
            });
            buttons.put(choice, button);
        }
        var row = new HBox();
        row.getStyleClass().add("segments");
        row.getChildren().addAll(buttons.values());
        var contents = new StackPane();
        contents.setAlignment(Pos.TOP_LEFT);
        choices.forEach(choice -> contents.getChildren().add(choice.content().node()));
        lifetime.follow(chosen, value -> press(buttons, value));
        return new ChoiceRow(row, contents);
    }

    private static String pill(int index, int count) {
        return index == 0 ? "left-pill" : index == count - 1 ? "right-pill" : "center-pill";
    }

    /// Selects the value's button and shows its content. Also reselects a button that a second
    /// click has deselected.
    private static <E> void press(Map<Choice<E>, ToggleButton> buttons, E value) {
        buttons.forEach((choice, button) -> {
            var pressed = choice.value().equals(value);
            button.setSelected(pressed);
            Widgets.show(choice.content().node(), pressed);
        });
    }
}
