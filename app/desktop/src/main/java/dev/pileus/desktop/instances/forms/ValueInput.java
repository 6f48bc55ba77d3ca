package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Secrets;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.ListCell;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import org.jspecify.annotations.Nullable;

/// The control for one value: a list of choices, a line, a hidden line or several lines.
public final class ValueInput {
    private final FormKey key;
    private final Messages messages;
    private final ComboBox<String> choices = new ComboBox<>();
    private final Control control;
    private final StringProperty placeholder = new SimpleStringProperty("");

    /// True while code sets the value, which is no edit.
    private boolean replacing;

    /// Creates the control that suits a key and its present value.
    ///
    /// @param edited receives each value that the user enters; empty to unset the key
    public ValueInput(
            String id, FormKey key, String value, Messages messages, Consumer<String> edited) {
        this.key = key;
        this.messages = messages;
        control = key.choices().isEmpty() ? text(key, value) : choices;
        control.setId(id);
        control.setAccessibleText(messages.text(key.title()));
        control.setAccessibleHelp(key.summary());
        control.setMaxWidth(Double.MAX_VALUE);
        InvalidationListener listener =
                _ -> {
                    var entered = value();
                    if (!replacing) {
                        edited.accept(entered);
                    }
                };
        if (control instanceof TextInputControl text) {
            text.promptTextProperty().bind(placeholder);
            text.textProperty().addListener(listener);
        } else {
            choices.getItems().add("");
            choices.getItems().addAll(key.choices());
            choices.setButtonCell(new ChoiceCell(placeholder));
            choices.setCellFactory(
                    _ -> new ChoiceCell(new SimpleStringProperty(messages.text(key.shown("")))));
            choices.valueProperty().addListener(listener);
        }
        show(value);
    }

    private static TextInputControl text(FormKey key, String value) {
        if (!key.takesLines() && !value.contains("\n")) {
            return Secrets.isSecret(key.name(), value.isEmpty() ? "?" : value)
                    ? new PasswordField()
                    : new TextField();
        }
        var area = Widgets.styled(new TextArea(), "mono");
        area.setPrefRowCount(5);
        return area;
    }

    public Control node() {
        return control;
    }

    /// Shows a value, unless what is typed already means it.
    public void show(String value) {
        replacing = true;
        if (control instanceof TextInputControl text) {
            if (!value().equals(value) && !text.getText().equals(value)) {
                text.setText(value);
            }
        } else {
            if (!choices.getItems().contains(value)) {
                choices.getItems().add(value);
            }
            choices.setValue(value);
        }
        replacing = false;
    }

    /// Sets the text that stands in for an unset value.
    public void setPlaceholder(String text) {
        placeholder.set(text);
    }

    private String value() {
        return switch (control) {
            case PasswordField secret -> secret.getText();
            case TextField line -> key.normalized(line.getText());
            case TextArea lines -> lines.getText();
            default -> Objects.requireNonNullElse(choices.getValue(), "");
        };
    }

    private final class ChoiceCell extends ListCell<String> {
        private final ObservableValue<String> unset;

        ChoiceCell(ObservableValue<String> unset) {
            this.unset = unset;
            unset.addListener((_, _, _) -> updateItem(getItem(), isEmpty()));
        }

        @Override
        protected void updateItem(@Nullable String item, boolean empty) {
            super.updateItem(item, empty);
            var value = Objects.requireNonNullElse(item, "");
            setText(value.isEmpty() ? unset.getValue() : messages.text(key.shown(value)));
            pseudoClassStateChanged(PseudoClass.getPseudoClass("unset"), value.isEmpty());
        }
    }
}
