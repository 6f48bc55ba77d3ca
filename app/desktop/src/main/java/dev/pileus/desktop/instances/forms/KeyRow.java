package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.instances.forms.ProjectQuota;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows one key: its name, value, origin and effect.
final class KeyRow {
    private static final PseudoClass EDITED = PseudoClass.getPseudoClass("edited");
    private static final PseudoClass DANGER = PseudoClass.getPseudoClass("danger");
    private static final PseudoClass CAUTION = PseudoClass.getPseudoClass("caution");

    private final FormEditor editor;
    private final Field field;
    private final FormKey key;
    private final Messages messages;
    private final ValueInput input;
    private final Label origin = Widgets.uncut("", "form-note");
    private final Label effect = Widgets.uncut("", "form-note");
    private final Label hint = Widgets.uncut("", "form-small");
    private final Button reset;
    private final GridPane node;

    KeyRow(FormEditor editor, Field field, Messages messages) {
        this.editor = editor;
        this.field = field;
        this.messages = messages;
        var form = editor.form().getValue();
        var row = form.row(field);
        key = row.key();
        var id = "field-" + key.name().replace('.', '-');
        input = new ValueInput(id, key, row.value(), messages, this::set);
        if (input.node() instanceof TextField line) {
            line.setOnAction(_ -> editor.review());
        }
        reset = Widgets.link(id + "-reset", "", () -> set(""));
        reset.setWrapText(true);
        reset.setMinSize(0, Region.USE_PREF_SIZE);
        var title = Widgets.uncut(messages.text(key.title()), "form-name");
        var name = new VBox(1, title);
        name.setAlignment(Pos.CENTER_LEFT);
        var value = new VBox(2, hint);
        value.setAlignment(Pos.CENTER_LEFT);
        node = FormColumns.row(name, value, origin, effect, reset);
        node.setId(id + "-row");
        if (form.catalog().isCommon(key)) {
            name.getChildren().add(Widgets.uncut(key.name(), "form-small", "mono"));
            title.setTooltip(key.summary().isEmpty() ? null : new Tooltip(key.summary()));
        } else if (!key.summary().isEmpty()) {
            addBelow(Widgets.uncut(key.summary(), "form-small"));
        }
        if (input.node() instanceof TextArea) {
            addBelow(input.node());
        } else {
            value.getChildren().addFirst(input.node());
        }
    }

    private void addBelow(Node wide) {
        node.add(wide, 0, node.getRowCount(), node.getColumnCount(), 1);
    }

    private void set(String value) {
        editor.edit(draft -> draft.withValue(field, value));
    }

    Node node() {
        return node;
    }

    /// Returns whether the key's description has changed, as it does when the metadata arrives.
    boolean isOutdated(ConfigForm form) {
        return !form.row(field).key().equals(key);
    }

    Control input() {
        return input.node();
    }

    void show(ConfigForm form) {
        var row = form.row(field);
        boolean read = editor.isRead(field);
        boolean locked = !read || editor.refusal().isPresent();
        input.show(row.value());
        input.setPlaceholder(read ? messages.text(form.placeholder(field)) : "");
        if (input() instanceof TextInputControl text) {
            text.setEditable(!locked);
        } else {
            input().setDisable(locked);
        }
        input().pseudoClassStateChanged(EDITED, row.isChanged() && row.problem().isEmpty());
        input().pseudoClassStateChanged(DANGER, row.problem().isPresent());
        origin.setText(messages.text(read ? row.origin() : Phrase.of("forms.member.unread")));
        origin.pseudoClassStateChanged(EDITED, row.isChanged());
        effect.setText(
                messages.text(row.effect().text())
                        + form.room(field).map(room -> " · " + messages.text(room)).orElse(""));
        effect.setVisible(read);
        effect.pseudoClassStateChanged(CAUTION, row.isChanged() && row.effect().needsAttention());
        var note = editor.quota(field.name()).map(ProjectQuota::text).or(row.key()::units);
        hint.setText(note.map(messages::text).orElse(""));
        Widgets.show(hint, note.isPresent());
        reset.setText(messages.text(row.reset()));
        Widgets.show(reset, !locked && !row.value().isEmpty());
    }
}
