package dev.pileus.model.forecast.start;

import dev.pileus.model.forecast.UserImpact;

/// The power state in which an instance arrives on a member.
public enum ArrivalMode {
    STOPPED,
    /// The instance is started after its copy.
    STARTED,
    /// The instance migrates live, and keeps running on its source if that fails.
    LIVE;

    /// Returns the mode of an instance that moves with the given effect.
    public static ArrivalMode of(UserImpact impact) {
        return switch (impact) {
            case WAS_STOPPED -> STOPPED;
            case STAYS_UP -> LIVE;
            default -> STARTED;
        };
    }
}
