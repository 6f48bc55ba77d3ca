package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// A field for a local path, with a button that opens one of the system's choosers.
record PathField(String id, StringProperty value, Messages messages, Lifetime lifetime) {
    Node forFile(Phrase prompt) {
        return row(prompt, FileDialogs.files(messages.text("wizard.choose"))::showOpenDialog);
    }

    Node forFolder() {
        return row(
                Phrase.verbatim(""),
                FileDialogs.folder(messages.text("wizard.choose"))::showDialog);
    }

    Node forNewFile() {
        return row(Phrase.verbatim(""), this::chooseNewFile);
    }

    private @Nullable File chooseNewFile(Window owner) {
        return FileDialogs.suggesting(messages.text("wizard.save"), new File(value.get()).getName())
                .showSaveDialog(owner);
    }

    private Node row(Phrase prompt, Function<Window, @Nullable File> chooser) {
        var field = new TextField();
        field.setId(id);
        field.setPromptText(messages.text(prompt));
        field.getStyleClass().add("mono");
        lifetime.bind(field.textProperty(), value);
        HBox.setHgrow(field, Priority.ALWAYS);
        var choose = new Button(messages.text("wizard.choose"));
        choose.setMinWidth(Button.USE_PREF_SIZE);
        choose.setOnAction(_ ->
                Optional.ofNullable(chooser.apply(choose.getScene().getWindow()))
                        .ifPresent(file -> value.set(file.toString())));
        return new HBox(8, field, choose);
    }
}
