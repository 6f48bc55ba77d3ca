package dev.pileus.desktop.theme;

import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.Node;

/// What a colour says. In style sheets `Tone.OK` is the class `tone-ok`.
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

    /// Gives a node this tone and no other.
    public void paint(Node node) {
        if (node.getStyleClass().contains(styleClass)) {
            return; // any change of its classes has it matched against all rules again
        }
        node.getStyleClass().removeAll(Stream.of(values()).map(Tone::styleClass).toList());
        node.getStyleClass().add(styleClass());
    }
}
