package dev.pileus.model.planfile;

import dev.pileus.model.text.Phrase;

/// Thrown when a plan cannot be saved, or a file cannot be used as a plan. Nothing was changed.
public final class PlanFileException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Phrase words;

    PlanFileException(Phrase words) {
        super(words.toString());
        this.words = words;
    }

    /// Returns the reason for the user.
    public Phrase words() {
        return words;
    }
}
