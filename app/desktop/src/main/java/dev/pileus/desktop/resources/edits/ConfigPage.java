package dev.pileus.desktop.resources.edits;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.instances.forms.YamlArea;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.resources.edits.ConfigDraft;
import dev.pileus.model.text.Messages;
import javafx.beans.binding.Bindings;
import javafx.geometry.Orientation;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows the draft of a [ConfigEditor], in the inspector or in a dialog that fills the window.
final class ConfigPage {
    /// The width in pixels above which the edited YAML and the server's conflicting version are
    /// shown side by side instead of stacked.
    private static final int SIDE_BY_SIDE = 520;

    private static final int WIDEST = 1200;

    private final ConfigEditor editor;
    private final Messages messages;
    private final Lifetime lifetime;
    private final YamlArea mine = new YamlArea("");
    private final YamlArea theirs = new YamlArea("");
    private final VBox other;
    private final SplitPane versions = new SplitPane();
    private final Label remark = Widgets.uncut("");

    private final CheckBox agreement = new CheckBox();
    private final Button apply = new Button();
    private final Button reload = new Button();

    /// True while code replaces the editor's text with the draft's, so that this does not count as
    /// a user edit.
    private boolean replacing;

    ConfigPage(ConfigEditor editor, Messages messages, Lifetime lifetime) {
        this.editor = editor;
        this.messages = messages;
        this.lifetime = lifetime;
        other = new VBox(6, new Label(messages.text("config.theirs")), theirs.scrolled());
    }

    VBox inInspector(Runnable enlarge) {
        var button = Widgets.link("config-enlarge", messages.text("config.enlarge"), enlarge);
        var page =
                page(
                        "config-",
                        Widgets.row(8, Widgets.gap(), button),
                        Widgets.row(8, Widgets.gap(), reload, apply));
        page.getStyleClass().addAll("inspector-page", "config");
        return page;
    }

    VBox inDialog(String name, Runnable close) {
        var title = Widgets.label(messages.text("config.heading", name), "dialog-title");
        var button = Widgets.button("config-shrink", messages.text("config.shrink"), close);
        button.setCancelButton(true);
        var page =
                page(
                        "config-large-",
                        Widgets.row(8, title),
                        Widgets.row(8, Widgets.gap(), button, reload, apply));
        page.getStyleClass().add("dialog-card");
        page.setMaxWidth(WIDEST);
        return page;
    }

    /// Builds the YAML editor page between a header and a footer row.
    ///
    /// @param prefix the prefix of the node IDs, since the inspector's and the dialog's page can be
    ///   in the scene at once
    private VBox page(String prefix, HBox head, HBox foot) {
        mine.setId(prefix + "text");
        mine.textProperty()
                .addListener((_, _, text) -> {
                    if (!replacing) {
                        editor.edit(text);
                    }
                });
        theirs.setEditable(false);
        other.setId(prefix + "other");
        remark.setId(prefix + "remark");

        agreement.setId(prefix + "agreement");
        agreement.setWrapText(true);
        agreement.selectedProperty().addListener(_ -> show(editor.state().getValue()));
        apply.setId(prefix + "apply");
        apply.setText(messages.text("config.apply"));
        apply.getStyleClass().add("accent");
        apply.setOnAction(_ -> editor.apply(agreement.isSelected()));
        reload.setId(prefix + "reload");
        reload.setText(messages.text("config.reload"));
        reload.setOnAction(_ -> editor.reload(lifetime));

        var page = new VBox(8, head, versions, remark, agreement, foot);
        versions.getItems().setAll(mine.scrolled());
        versions.orientationProperty()
                .bind(
                        Bindings.when(page.widthProperty().greaterThan(SIDE_BY_SIDE))
                                .then(Orientation.HORIZONTAL)
                                .otherwise(Orientation.VERTICAL));
        VBox.setVgrow(versions, Priority.ALWAYS);
        VBox.setVgrow(other.getChildren().getLast(), Priority.ALWAYS);
        lifetime.follow(editor.state(), this::show);
        lifetime.follow(editor.refusal(), _ -> show(editor.state().getValue()));
        return page;
    }

    private void show(ConfigEditor.State state) {
        var draft = state.draft();
        showTexts(draft);
        mine.setEditable(!state.sending());

        var refusal = editor.refusal().getValue();
        remark.setText(messages.text(refusal.filter(_ -> !state.isFault()).orElse(state.remark())));
        remark.getStyleClass().setAll("label", state.isFault() ? "config-fault" : "quiet-text");
        var question = editor.question().filter(_ -> state.canApply());
        agreement.setText(question.map(messages::text).orElse(""));
        Widgets.show(agreement, question.isPresent());
        apply.setDisable(
                refusal.isPresent()
                        || !state.canApply()
                        || (question.isPresent() && !agreement.isSelected()));
        reload.setDisable(state.sending());
    }

    private void showTexts(ConfigDraft draft) {
        if (!mine.getText().equals(draft.text())) {
            replacing = true;
            mine.show(draft.text());
            replacing = false;
        }
        mine.markUnlike(draft.isConflict() ? draft.serverText() : draft.text());
        if (!draft.isConflict()) {
            versions.getItems().remove(other);
            return;
        }
        if (!theirs.getText().equals(draft.serverText())) {
            theirs.show(draft.serverText());
        }
        theirs.markUnlike(draft.text());
        if (!versions.getItems().contains(other)) {
            versions.getItems().add(other);
            // Lays out the split pane before centering its divider, which it resets when it lays
            // out a new item.
            versions.applyCss();
            versions.layout();
            versions.setDividerPositions(0.5);
            FxThread.later(() -> theirs.showParagraphAtTop(0));
        }
    }
}
