package dev.pileus.model.history;

import java.time.Duration;
import java.time.Instant;

/// A time span in which a console recorded the cluster's history without interruption. The time
/// between two periods is a gap.
///
/// @param end the last heartbeat, so that a console that is killed leaves a gap too
public record RecordedPeriod(Instant start, Instant end, Ending ending) {
    /// The interval at which a recording console writes a heartbeat, which extends the period's
    /// end.
    public static final Duration HEARTBEAT = Duration.ofSeconds(10);

    /// How long a console may fail to record its own heartbeat before its period of history counts
    /// as ended.
    public static final Duration SILENCE = HEARTBEAT.multipliedBy(3);

    /// Why a period ended.
    public enum Ending {
        /// The period is still running, or its console was killed.
        NONE,
        CLOSED,
        LINK_LOST,
        /// The period ended because the computer slept, the process was stopped, or the clock was
        /// set.
        SUSPENDED,
        UNWRITABLE,
        /// Events arrived faster than they could be written.
        OVERLOADED,
        TURNED_OFF
    }

    /// Returns whether a console is still extending this period.
    public boolean isRunning(Instant now) {
        return ending == Ending.NONE && now.isBefore(end.plus(SILENCE));
    }
}
