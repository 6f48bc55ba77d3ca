package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.FormCatalog;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.instances.forms.YamlTyping;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Edits a form's draft as YAML, and offers the keys that complete what is being typed.
final class YamlSection {
    private final FormEditor editor;
    private final YamlArea area = new YamlArea("");
    private final FlowPane offers = new FlowPane(4, 2);
    private final VBox node;

    /// True while the text and the draft are being aligned, in either direction.
    private boolean aligning;

    YamlSection(FormEditor editor, Messages messages, Lifetime lifetime) {
        this.editor = editor;
        var hint = Widgets.uncut(messages.text("forms.yaml.hint"), "form-note");
        area.setId("form-yaml");
        area.setAccessibleText(messages.text("forms.section.yaml"));
        var scrolled = area.scrolled();
        VBox.setVgrow(scrolled, Priority.ALWAYS);
        node = Widgets.styled(new VBox(6, scrolled, offers, hint), "form-body");
        lifetime.follow(editor.form(), _ -> align(this::show));
        area.textProperty().addListener((_, _, text) -> align(() -> editor.typeYaml(text)));
        area.caretPositionProperty()
                .addListener((_, _, _) ->
                        offers.getChildren()
                                .setAll(
                                        completions().stream()
                                                .map(key ->
                                                        Widgets.link(
                                                                "form-complete-"
                                                                        + key.replace('.', '-'),
                                                                key,
                                                                () -> complete(key)))
                                                .toList()));
        node.addEventFilter(
                KeyEvent.KEY_PRESSED,
                pressed -> {
                    if (new KeyCodeCombination(KeyCode.TAB).match(pressed)
                            && area.isFocused()
                            && !completions().isEmpty()) {
                        pressed.consume();
                        complete(completions().getFirst());
                    }
                });
    }

    Node node() {
        return node;
    }

    private void align(Runnable step) {
        if (!aligning) {
            aligning = true;
            try {
                step.run();
            } finally {
                aligning = false;
            }
        }
    }

    private void show() {
        var text = editor.yaml().text();
        area.setEditable(editor.refusal().isEmpty());
        if (!area.getText().equals(text)) {
            int caret = area.getCaretPosition();
            area.show(text);
            area.moveTo(Math.min(caret, area.getLength()));
        }
    }

    private List<String> completions() {
        var text = area.getText();
        var catalog = editor.form().getValue().catalog();
        return YamlTyping.completions(
                text,
                Math.min(area.getCaretPosition(), text.length()),
                catalog.keys().stream()
                        .filter(key -> !catalog.section(key).equals(FormCatalog.MEMBERS))
                        .map(FormKey::name)
                        .toList());
    }

    private void complete(String key) {
        int caret = area.getCaretPosition();
        area.replaceText(
                caret - area.getText(area.getCurrentParagraph()).strip().length(),
                caret,
                key + ": ");
        area.requestFocus();
    }
}
