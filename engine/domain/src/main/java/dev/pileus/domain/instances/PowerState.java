package dev.pileus.domain.instances;

import dev.pileus.api.StatusCode;

/// The power state of an instance.
public enum PowerState {
    STOPPED("Stopped", StatusCode.STOPPED),
    RUNNING("Running", StatusCode.RUNNING),
    FROZEN("Frozen", StatusCode.FROZEN),
    /// The state is unknown because the instance's member is unreachable.
    UNKNOWN("Error", StatusCode.ERROR);

    private final String status;
    private final int code;

    PowerState(String status, int code) {
        this.status = status;
        this.code = code;
    }

    /// Returns the status text of the REST API.
    public String status() {
        return status;
    }

    /// Returns the numeric [StatusCode].
    public int code() {
        return code;
    }

    /// Returns whether the instance is running or frozen.
    public boolean isUp() {
        return this == RUNNING || this == FROZEN;
    }
}
