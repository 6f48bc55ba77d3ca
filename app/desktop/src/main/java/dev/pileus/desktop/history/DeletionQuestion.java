package dev.pileus.desktop.history;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// The dialog that asks before a cluster's history is deleted.
record DeletionQuestion(Shell shell, Runnable delete) implements Content {
    private static final double WIDTH = 560;

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var title = Widgets.label(messages.text("history.delete.title"), "dialog-title");
        var loss = Widgets.wrapped(messages.text("history.delete.loss"));
        var cancel =
                Widgets.button("history-keep", messages.text("wizard.cancel"), shell::closeDialog);
        cancel.setCancelButton(true);
        var confirm =
                Widgets.button(
                        "history-delete",
                        messages.text("history.delete.confirm"),
                        () -> {
                            shell.closeDialog();
                            delete.run();
                        });
        confirm.getStyleClass().add("dangerous");
        return Widgets.dialog(new VBox(18, title, loss), WIDTH, cancel, confirm);
    }
}
