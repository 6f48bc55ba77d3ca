package dev.pileus.model.text;

import java.util.Locale;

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
}
