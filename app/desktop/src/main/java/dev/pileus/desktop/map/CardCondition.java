package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import java.util.List;
import javafx.scene.control.Label;

/// The lines on a member's card that replace its load: what is wrong, or its duty in the database.
final class CardCondition {
    private final Label headline = Widgets.label("", "member-condition");
    private final Label message = Widgets.label("", "member-message", "excerpt");

    CardCondition() {
        nodes().forEach(label -> label.setWrapText(true));
    }

    List<Label> nodes() {
        return List.of(headline, message);
    }

    /// Sets the texts.
    ///
    /// @param duty the description of the member's database role; empty outside the Raft view
    void show(CardContent card, String duty, CardTexts texts) {
        headline.setText(duty.isEmpty() ? texts.condition(card) : texts.answering(card));
        ToneStyle.paint(headline, card.presence().tone());
        message.setText(duty.isEmpty() ? texts.message(card) : duty);
        if (card.presence().finding().isPresent() && message.getTooltip() == null) {
            message.setTooltip(Widgets.tooltip(""));
            message.getTooltip().textProperty().bind(message.textProperty());
        }
    }

    void setVisible(boolean visible, boolean withMessage) {
        headline.setVisible(visible);
        message.setVisible(visible && withMessage);
    }

    boolean isVisible() {
        return headline.isVisible();
    }

    boolean hasMessage() {
        return message.isVisible() && !message.getText().isEmpty();
    }

    double headlineHeight(double width) {
        return headline.prefHeight(width);
    }

    /// Places the headline, and below it as much of the message as fits above `bottom`.
    void place(double left, double top, double headlineWidth, double width, double bottom) {
        double height = headlineHeight(headlineWidth);
        headline.resizeRelocate(left, top, headlineWidth, height);
        double room = Math.max(0, bottom - top - height);
        message.resizeRelocate(
                left, top + height, width, Math.min(room, message.prefHeight(width)));
    }
}
