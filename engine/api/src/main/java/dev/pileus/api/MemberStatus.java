package dev.pileus.api;

import java.util.Locale;

/// The parsed status of a cluster member. Unrecognised values map to [#UNKNOWN] and are displayed
/// as sent.
public enum MemberStatus {
    ONLINE,
    OFFLINE,
    EVACUATED,
    EVACUATING,
    RESTORING,
    BLOCKED,
    UNKNOWN;

    /// Parses a status, ignoring case since the stock clients print upper case.
    public static MemberStatus of(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "online" -> ONLINE;
            case "offline" -> OFFLINE;
            case "evacuated" -> EVACUATED;
            case "evacuating" -> EVACUATING;
            case "restoring" -> RESTORING;
            case "blocked" -> BLOCKED;
            default -> UNKNOWN;
        };
    }

    /// Returns whether the member is evacuated, evacuating or restoring, in which case automatic
    /// placement skips it.
    public boolean inMaintenance() {
        return this == EVACUATED || this == EVACUATING || this == RESTORING;
    }
}
