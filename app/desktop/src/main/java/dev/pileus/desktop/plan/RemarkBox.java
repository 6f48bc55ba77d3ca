package dev.pileus.desktop.plan;

import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws a [Remark] as a coloured box.
public final class RemarkBox {
    private RemarkBox() {}

    public static Node of(Remark remark, Messages messages) {
        var box = new VBox(Widgets.uncut(messages.text(remark.headline()), "headline"));
        box.getStyleClass().addAll("verdict", remark.tone().styleClass());
        var more = messages.text(ErrorTexts.reason(remark.detail()));
        if (!more.isEmpty()) {
            box.getChildren().add(Widgets.uncut(more, "detail"));
        }
        var request = ErrorTexts.request(remark.detail());
        if (!request.isEmpty()) {
            box.getChildren().add(Widgets.uncut(request, "request"));
        }
        return box;
    }
}
