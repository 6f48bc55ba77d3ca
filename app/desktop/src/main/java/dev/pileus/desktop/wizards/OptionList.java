package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.wizards.Form.Option;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/// Renders a vertical list of radio buttons, each with an explanation.
final class OptionList {
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private OptionList() {}

    static <E> Node of(
            Messages messages,
            ObjectProperty<E> chosen,
            List<Option<E>> options,
            Lifetime lifetime) {
        var group = new ToggleGroup();
        var list = new VBox(8);
        for (var option : options) {
            var button = new RadioButton(messages.text(option.title()));
            button.setId(option.id());
            button.setToggleGroup(group);
            button.getStyleClass().add("verdict-title");
            // Listens to the selection, since arrow keys change it without firing an action event.
            button.selectedProperty()
                    .addListener((_, _, selected) -> {
                        if (selected) {
                            chosen.set(option.value());
                        }
                    });
            var hint = Form.label("field-note");
            hint.setText(messages.text(option.hint()));
            var box = new VBox(2, button, hint);
            box.getStyleClass().add("option");
            box.setOnMouseClicked(_ -> button.fire());
            lifetime.follow(
                    chosen,
                    value -> {
                        boolean here = option.value().equals(value);
                        button.setSelected(here);
                        box.pseudoClassStateChanged(CHOSEN, here);
                    });
            list.getChildren().add(box);
        }
        return list;
    }
}
