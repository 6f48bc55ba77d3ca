package dev.pileus.desktop.instances;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// An editor for a small text file of an instance.
final class TextEditor {
    private final VBox node;
    private final TextArea area;
    private String settled;

    private TextEditor(VBox node, TextArea area) {
        this.node = node;
        this.area = area;
        this.settled = area.getText();
    }

    /// Creates an editor for a text. Returns empty if the text has control characters that a JavaFX
    /// text area drops, such as the CR of Windows line endings.
    static Optional<TextEditor> of(
            String path, String text, Messages messages, Runnable back, Runnable save) {
        var area = new TextArea(text);
        if (!area.getText().equals(text)) {
            return Optional.empty();
        }
        area.setId("files-text");
        area.getStyleClass().add("mono");
        VBox.setVgrow(area, Priority.ALWAYS);
        var title = Widgets.label(path, "mono");
        Widgets.stretch(title);
        var leave = Widgets.button("files-back", messages.text("instances.files.back"), back);
        var keep = Widgets.button("files-save", messages.text("instances.files.save"), save);
        keep.getStyleClass().add("accent");
        area.setOnKeyPressed(key -> {
            if (key.isShortcutDown() && key.getCode() == KeyCode.S) {
                save.run();
            }
        });
        var bar = Widgets.row(8, title, leave, keep);
        var editor = new VBox(8, bar, area);
        VBox.setVgrow(editor, Priority.ALWAYS);
        return Optional.of(new TextEditor(editor, area));
    }

    Node node() {
        return node;
    }

    String text() {
        return area.getText();
    }

    void focus() {
        area.requestFocus();
    }

    /// Returns whether the text is unchanged since it was opened or since the previous call. A
    /// second attempt to leave thus confirms that the edits are discarded.
    boolean canBeLeft() {
        var typed = area.getText();
        boolean kept = typed.equals(settled);
        settled = typed;
        return kept;
    }
}
