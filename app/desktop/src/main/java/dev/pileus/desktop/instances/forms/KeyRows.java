package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the keys of a section or search. A row stays where it is while the user edits.
final class KeyRows {
    private static final int PAGE = 25;

    private final FormEditor editor;
    private final Function<ConfigForm, List<Field>> fields;
    private final Messages messages;
    private final Map<Field, KeyRow> rows = new HashMap<>();
    private final VBox list = new VBox();
    private final ComboBox<String> members = new ComboBox<>();
    private final HBox memberChoice;
    private final Label none;
    private final Button more;
    private final VBox node;
    private int most = PAGE;
    private boolean foldsUnset;

    /// Creates the rows.
    ///
    /// @param foldsUnset whether the keys without a value are shown only on request
    KeyRows(
            FormEditor editor,
            Function<ConfigForm, List<Field>> fields,
            boolean foldsUnset,
            Messages messages,
            Lifetime lifetime) {
        this.editor = editor;
        this.fields = fields;
        this.foldsUnset = foldsUnset;
        this.messages = messages;
        members.setId("form-member");
        members.setAccessibleText(messages.text("forms.member"));
        members.getItems().setAll(editor.form().getValue().image().memberNames());
        members.setValue(editor.member());
        members.valueProperty().addListener((_, _, name) -> editor.chooseMember(name));
        memberChoice =
                Widgets.row(12, Widgets.label(messages.text("forms.member"), "form-name"), members);
        none = Widgets.uncut(messages.text("forms.search.none"), "form-note");
        more = Widgets.link("form-more", "", this::unfold);
        node = new VBox(memberChoice, FormColumns.heads(messages), list, none, more);
        lifetime.follow(editor.form(), this::show);
    }

    Node node() {
        return node;
    }

    private void unfold() {
        most = Integer.MAX_VALUE;
        foldsUnset = false;
        show(editor.form().getValue());
    }

    void focus(String key) {
        rows.forEach((field, row) -> {
            if (field.key().equals(key)) {
                row.input().requestFocus();
            }
        });
    }

    /// Returns the key whose input has the focus; otherwise empty.
    private String focused() {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().input().isFocused())
                .map(row -> row.getKey().key())
                .findFirst()
                .orElse("");
    }

    private void show(ConfigForm form) {
        var wanted = fields.apply(form);
        for (var field : List.copyOf(rows.keySet())) {
            if ((!wanted.contains(field) && !field.key().equals(focused()))
                    || isOfOtherMember(field)) {
                list.getChildren().remove(Objects.requireNonNull(rows.remove(field)).node());
            }
        }
        var unfolded = wanted.stream().filter(field -> !isFolded(field, form));
        for (var field : unfolded.limit(most).toList()) {
            if (!rows.containsKey(field)) {
                var row = new KeyRow(editor, field, messages);
                rows.put(field, row);
                list.getChildren().add(row.node());
            }
        }
        rows.replaceAll((field, row) ->
                row.isOutdated(form) && !row.node().isFocusWithin() ? rebuilt(field, row) : row);
        rows.values().forEach(row -> row.show(form));
        more.setText(
                messages.text(
                        foldsUnset ? "forms.unset" : "forms.more", wanted.size() - rows.size()));
        Widgets.show(more, wanted.size() > rows.size());
        Widgets.show(none, wanted.isEmpty());
        Widgets.show(memberChoice, wanted.stream().anyMatch(field -> !field.member().isEmpty()));
    }

    /// Never folds a member's key, whose value may not have been read yet.
    private boolean isFolded(Field field, ConfigForm form) {
        return foldsUnset && field.member().isEmpty() && !form.isSet(field);
    }

    private KeyRow rebuilt(Field field, KeyRow outdated) {
        var row = new KeyRow(editor, field, messages);
        list.getChildren().set(list.getChildren().indexOf(outdated.node()), row.node());
        return row;
    }

    private boolean isOfOtherMember(Field field) {
        return !field.member().isEmpty() && !field.member().equals(editor.member());
    }
}
