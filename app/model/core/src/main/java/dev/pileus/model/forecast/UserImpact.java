package dev.pileus.model.forecast;

/// The effect of an evacuation or restore on an instance's availability.
public enum UserImpact {
    STAYS_UP,
    RESTARTS,
    STOPPED_UNTIL_RESTORE,
    /// The instance was stopped before and stays stopped.
    WAS_STOPPED,
    /// The instance was stopped, but the server starts it on its new member (`boot.autostart`, or
    /// its last power state was running).
    STARTS_THERE,
    /// The instance keeps running on the member, whether or not the evacuation succeeds.
    LEFT_RUNNING,
    /// The server stops the instance, then the evacuation fails. It must be started manually.
    STOPPED_BY_FAILURE,
    /// The instance is ephemeral and has to stop, which deletes it.
    DELETED,
    NOT_PREDICTABLE
}
