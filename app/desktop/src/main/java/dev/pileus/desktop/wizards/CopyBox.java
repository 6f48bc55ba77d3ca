package dev.pileus.desktop.wizards;

import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// A text in a box, with a button that copies it.
public final class CopyBox {
    private CopyBox() {}

    /// Creates a box that shows and copies the same text.
    public static Node of(Messages messages, String text) {
        return of(messages, text, Phrase.of("wizard.copy"), text);
    }

    /// Creates a box that shows `text` but copies `copied`.
    ///
    /// @param title of the button
    public static Node of(Messages messages, String text, Phrase title, String copied) {
        return box(text, button(messages, title, copied));
    }

    /// Creates a box with buttons to copy a text and to save it as a file.
    ///
    /// @param shown displayed in place of the text
    /// @param name the suggested file name
    public static Node savable(Messages messages, String shown, String text, String name) {
        var save = new Button(messages.text("wizard.save"));
        save.getStyleClass().add("plain");
        save.setMinWidth(Button.USE_PREF_SIZE);
        save.setOnAction(_ -> {
            var chooser = FileDialogs.suggesting(messages.text("wizard.save"), name);
            Optional.ofNullable(chooser.showSaveDialog(save.getScene().getWindow()))
                    .ifPresent(file -> save.setText(messages.text(saved(file.toPath(), text))));
        });
        var buttons = new VBox(button(messages, Phrase.of("wizard.copy"), text), save);
        buttons.setAlignment(Pos.TOP_RIGHT);
        return box(shown, buttons);
    }

    private static Node box(String shown, Node buttons) {
        var label = Form.label("mono");
        label.setText(shown.strip());
        Widgets.stretch(label);
        var box = new HBox(8, label, buttons);
        box.getStyleClass().add("command-box");
        return box;
    }

    /// Writes the text to a file and returns the button's new label: saved, or the error. The text
    /// may be a token, so only the file's owner can read it.
    private static Phrase saved(Path file, String text) {
        try {
            PrivateFiles.write(file, text);
            return Phrase.of("wizard.saved");
        } catch (IOException unwritable) {
            return Phrase.of("wizard.unsaved", ArchiveTransfer.reason(unwritable));
        }
    }

    /// Creates a button that copies a text to the clipboard and confirms that in its label.
    public static Button button(Messages messages, Phrase title, String copied) {
        var button = new Button(messages.text(title));
        button.getStyleClass().add("link");
        button.setMinWidth(Button.USE_PREF_SIZE);
        button.setOnAction(_ -> {
            Widgets.copyToClipboard(copied);
            button.setText(messages.text("wizard.copied"));
        });
        return button;
    }
}
