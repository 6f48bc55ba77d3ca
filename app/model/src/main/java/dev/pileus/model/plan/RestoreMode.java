package dev.pileus.model.plan;

/// The mode of a restore request (contract 11.3).
public enum RestoreMode {
    /// Instances come back and start.
    EVERYTHING(""),
    /// Only the member's state changes.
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
