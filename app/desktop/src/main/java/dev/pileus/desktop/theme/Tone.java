package dev.pileus.desktop.theme;

import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.Node;

/// The meaning of a status colour. In style sheets `Tone.OK` is the class `tone-ok`.
public enum Tone {
    NEUTRAL,
    ACCENT,
    OK,
    CAUTION,
    DANGER;

    private final String styleClass = "tone-" + name().toLowerCase(Locale.ROOT);

    public String styleClass() {
        return styleClass;
    }

    /// Sets this tone's style class on a node and removes those of the other tones.
    public void paint(Node node) {
        if (node.getStyleClass().contains(styleClass)) {
            return; // any change of style classes makes JavaFX match all CSS rules again
        }
        node.getStyleClass().removeAll(Stream.of(values()).map(Tone::styleClass).toList());
        node.getStyleClass().add(styleClass());
    }
}
