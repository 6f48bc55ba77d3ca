package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Locale;

/// How serious a finding is, in ascending order.
public enum Severity {
    /// A finding that is only informative and needs no action.
    NOTE(Tone.ACCENT),
    WARNING(Tone.CAUTION),
    ERROR(Tone.DANGER);

    private final Tone tone;

    Severity(Tone tone) {
        this.tone = tone;
    }

    public Tone tone() {
        return tone;
    }

    /// Returns the name in files and machine-readable output: `note`, `warning` or `error`.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Phrase title() {
        return Phrase.of("health.severity." + word());
    }
}
