package dev.pileus.desktop.history;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The dialog that asks before a cluster's history is deleted.
record DeletionQuestion(Shell shell, Runnable delete) implements Content {
    private static final double WIDTH = 560;

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var title = Widgets.label(messages.text("history.delete.title"), "dialog-title");
        var loss = new Label(messages.text("history.delete.loss"));
        loss.setWrapText(true);
        var cancel = new Button(messages.text("wizard.cancel"));
        cancel.setId("history-keep");
        cancel.setCancelButton(true);
        cancel.setOnAction(_ -> shell.dialog().set(Optional.empty()));
        var confirm = new Button(messages.text("history.delete.confirm"));
        confirm.setId("history-delete");
        confirm.getStyleClass().add("dangerous");
        confirm.setOnAction(_ -> {
            shell.dialog().set(Optional.empty());
            delete.run();
        });
        var buttons = new HBox(12, cancel, confirm);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        var card = new VBox(18, title, loss, buttons);
        card.getStyleClass().add("dialog-card");
        card.setMaxSize(WIDTH, Region.USE_PREF_SIZE);
        return card;
    }
}
