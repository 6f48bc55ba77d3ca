package dev.pileus.desktop.rolling;

import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A dialog that asks for confirmation of a decision that cannot be undone.
///
/// @param statement the text of a check box that must be ticked before confirming, if present
/// @param button the title of the button that confirms
record Confirmation(
        Phrase title,
        Phrase explanation,
        List<Remark> remarks,
        Optional<Phrase> statement,
        Phrase button) {
    private static final double WIDTH = 580;

    /// Shows the dialog until it is answered or the cluster is closed.
    void show(RollingContext context, Runnable confirmed) {
        var dialog = context.shell().dialog();
        var open = context.lifetime().child();
        Optional<Content> content =
                Optional.of((messages, _) -> draw(messages, open::close, confirmed));
        open.atEnd(() -> {
            if (dialog.get().equals(content)) {
                dialog.set(Optional.empty());
            }
        });
        dialog.set(content);
    }

    Node draw(Messages messages, Runnable close, Runnable confirmed) {
        var body = new VBox(16, Widgets.paragraph(messages.text(explanation), "explanation"));
        remarks.forEach(remark -> body.getChildren().add(RemarkBox.of(remark, messages)));
        var card =
                new VBox(
                        16,
                        Widgets.paragraph(messages.text(title), "dialog-title"),
                        ShellWindow.DialogScroll.around(body));
        var cancel = Widgets.button("rolling-cancel", messages.text("wizard.cancel"), close);
        cancel.setCancelButton(true);
        var confirm =
                Widgets.button(
                        "rolling-confirm",
                        messages.text(button),
                        () -> {
                            close.run();
                            confirmed.run();
                        });
        confirm.getStyleClass().add("dangerous");
        statement.ifPresent(text -> {
            var box = new CheckBox(messages.text(text));
            box.setId("rolling-statement");
            box.setMnemonicParsing(false);
            box.setWrapText(true);
            box.setMinHeight(Region.USE_PREF_SIZE);
            confirm.disableProperty().bind(box.selectedProperty().not());
            card.getChildren().add(box);
        });
        return RollingNodes.styled(Widgets.dialog(card, WIDTH, cancel, confirm));
    }
}
