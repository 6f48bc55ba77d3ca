package dev.pileus.model.forecast;

/// The mode of a restore request (contract 11.3).
public enum RestoreMode {
    /// The evacuated instances return to the member and are started.
    EVERYTHING(""),
    /// Only the member's status changes; no instance is moved back or started.
    SKIP("skip");

    private final String word;

    RestoreMode(String word) {
        this.word = word;
    }

    /// Returns the mode's value in the API request.
    public String word() {
        return word;
    }
}
