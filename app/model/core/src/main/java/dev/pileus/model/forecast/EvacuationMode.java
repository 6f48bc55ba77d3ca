package dev.pileus.model.forecast;

/// The mode of an evacuation request, which applies to all instances (contract 11.1).
public enum EvacuationMode {
    /// Uses each instance's `cluster.evacuate`. Sent as an empty mode, because the newest LXD
    /// rejects the value `auto`.
    AUTOMATIC(""),
    MIGRATE("migrate"),
    LIVE_MIGRATE("live-migrate"),
    REFRESH_MIGRATE("refresh-migrate"),
    STOP("stop"),
    STATEFUL_STOP("stateful-stop"),
    FORCE_STOP("force-stop");

    private final String word;

    EvacuationMode(String word) {
        this.word = word;
    }

    /// Returns the mode's value in the API request.
    public String word() {
        return word;
    }
}
