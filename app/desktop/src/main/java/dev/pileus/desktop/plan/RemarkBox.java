package dev.pileus.desktop.plan;

import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws a [Remark] as a coloured box.
public final class RemarkBox {
    private RemarkBox() {}

    public static Node of(Remark remark, Messages messages) {
        var box = new VBox(line(messages.text(remark.headline()), "headline"));
        box.getStyleClass().addAll("verdict", remark.tone().styleClass());
        var more = messages.text(ErrorTexts.reason(remark.detail()));
        if (!more.isEmpty()) {
            box.getChildren().add(line(more, "detail"));
        }
        var request = ErrorTexts.request(remark.detail());
        if (!request.isEmpty()) {
            box.getChildren().add(line(request, "request"));
        }
        return box;
    }

    private static Label line(String text, String styleClass) {
        var label = new Label(text);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
