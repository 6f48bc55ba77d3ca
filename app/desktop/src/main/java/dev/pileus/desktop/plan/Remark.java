package dev.pileus.desktop.plan;

import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.theme.Tone;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A coloured box in a plan's dialog.
///
/// @param headline one sentence
/// @param detail the consequence or advice; may be empty
public record Remark(Tone tone, Phrase headline, Phrase detail) {
    /// Creates a remark from text that is already localized.
    public Remark(Tone tone, String headline, String detail) {
        this(tone, Phrase.verbatim(headline), Phrase.verbatim(detail));
    }

    public Remark(Tone tone, Phrase headline) {
        this(tone, headline, Phrase.verbatim(""));
    }

    Node draw(Messages messages) {
        var box = new VBox(line(messages.text(headline), "headline"));
        box.getStyleClass().addAll("verdict", tone.styleClass());
        var more = messages.text(detail);
        if (!more.isEmpty()) {
            box.getChildren().add(line(more, "detail"));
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
