package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.settings.SecretValues;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingKey;
import dev.pileus.model.settings.SettingValues;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The input field for one server configuration key, with its description and, while it is edited,
/// the stored value or the validation error.
final class SettingField {

    private static final PseudoClass EDITED = PseudoClass.getPseudoClass("edited");
    private static final PseudoClass INVALID = PseudoClass.getPseudoClass("danger");
    private static final int NARROW = 150;
    private static final int WIDE = 220;

    private final SettingsEditor editor;
    private final String member;
    private final SettingKey key;
    private final Messages messages;
    private final TextInputControl input;
    private final Label note = Widgets.uncut("", "settings-note");

    /// True while code replaces the field's text with the settings editor's value, so that this
    /// does not count as a user edit.
    private boolean replacing;

    SettingField(
            SettingsEditor editor,
            String member,
            SettingKey key,
            Messages messages,
            Lifetime lifetime) {
        this.editor = editor;
        this.member = member;
        this.key = key;
        this.messages = messages;
        input = input(key, editor.state().getValue().value(member, key.name()));
        input.setId("setting-" + key.name().replace('.', '-'));
        input.setPromptText(key.shortDefault());
        input.setAccessibleHelp(messages.text(key.summary()));
        note.setId(input.getId() + "-note");
        lifetime.follow(editor.state(), this::show);
        input.textProperty().addListener(_ -> edited());
    }

    private static TextInputControl input(SettingKey key, String value) {
        if (!key.takesLines() && !value.contains("\n")) {
            return SecretValues.isSecret(key.name()) || SecretValues.isSecret(key.name(), value)
                    ? new PasswordField()
                    : new TextField();
        }
        return Widgets.lines(3);
    }

    /// Returns the field as a row for a topic tab such as Database, with the key's name beside the
    /// title.
    Node titled(Phrase title) {
        input.setAccessibleText(messages.text(title));
        var heading =
                heading(messages.text(title), Widgets.uncut(key.name(), "settings-key", "mono"));
        return row(new VBox(2, heading, summary(key, messages), note), input, NARROW);
    }

    /// Returns the field as a row for the list of all keys, with the key's type, default and scope.
    Node listed() {
        input.setAccessibleText(key.name());
        var words = words(key, messages);
        words.getChildren().add(note);
        return row(words, input, WIDE);
    }

    /// Returns a row for the list of all keys that shows another node, such as a link or a note, in
    /// place of the input field.
    static Node listed(SettingKey key, Region instead, Messages messages) {
        return row(words(key, messages), instead, WIDE);
    }

    private static VBox words(SettingKey key, Messages messages) {
        return new VBox(
                2,
                Widgets.uncut(key.name(), "settings-name"),
                summary(key, messages),
                Widgets.uncut(messages.text(key.facts()), "settings-key"));
    }

    private static Node heading(String title, Label beside) {
        return new FlowPane(10, 0, Widgets.uncut(title, "settings-name"), beside);
    }

    private static Node summary(SettingKey key, Messages messages) {
        return Widgets.uncut(messages.text(key.summary()), "quiet-text");
    }

    private static Node row(VBox words, Region input, int width) {
        words.setMinWidth(0);
        // Sets a wide preferred width: the row computes its height from preferred widths, then
        // shrinks the labels to fit.
        words.setPrefWidth(SettingsForm.WIDEST);
        HBox.setHgrow(words, Priority.ALWAYS);
        input.setMinWidth(width);
        input.setPrefWidth(width);
        var row = new HBox(20, words, input);
        row.setFillHeight(false);
        row.getStyleClass().add("settings-row");
        return row;
    }

    private String typed() {
        return input instanceof TextField && !(input instanceof PasswordField)
                ? input.getText().strip()
                : input.getText();
    }

    private void edited() {
        if (!replacing) {
            var value = typed();
            editor.set(member, key.name(), value);
            editor.refuse(key.name(), SettingValues.problem(key.name(), key.type(), value));
        }
    }

    private void show(SettingsEditor.State state) {
        var value = state.value(member, key.name());
        // Does not overwrite a focused field in which the user has typed the default value of an
        // unset key: that is no edit, but may be the start of a longer value.
        if (!value.equals(typed())
                && !(input.isFocused() && ServerKeys.same(key.name(), value, typed()))) {
            replacing = true;
            input.setText(value);
            replacing = false;
        }
        var edit = state.draft().find(member, key.name());
        var problem = edit.flatMap(state::problem);
        Optional<Phrase> said =
                problem.or(() -> edit.map(_ -> stored(state.stored(member, key.name()))));
        note.setText(said.map(messages::text).orElse(""));
        note.pseudoClassStateChanged(INVALID, problem.isPresent());
        Widgets.show(note, said.isPresent());
        input.pseudoClassStateChanged(EDITED, edit.isPresent() && problem.isEmpty());
        input.pseudoClassStateChanged(INVALID, problem.isPresent());
    }

    private Phrase stored(String value) {
        return Phrase.of("settings.stored", SecretValues.shown(key.name(), value));
    }
}
