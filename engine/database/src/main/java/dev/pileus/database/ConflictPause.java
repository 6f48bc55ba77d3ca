package dev.pileus.database;

import java.time.Duration;

/// Delays the retry of an optimistic transaction that conflicted with a concurrent write. Without a
/// delay, all losers of a conflict retry together, and all but one lose again at the cost of a log
/// entry.
final class ConflictPause {
    private static final Duration LONGEST = Duration.ofMillis(500);

    /// The number of consecutive conflicts up to which the maximum pause doubles. It then stays
    /// constant, so that no transaction starves.
    private static final int GROWTH = 3;

    private ConflictPause() {}

    /// Returns the longest pause: a multiple of the time of an attempt, which reflects the network,
    /// the disks and the load.
    ///
    /// @param conflicts how many attempts have failed, at least 1
    /// @param attempt how long the last one took
    static Duration limit(int conflicts, Duration attempt) {
        var limit = attempt.multipliedBy(2L << Math.min(conflicts, GROWTH));
        return limit.compareTo(LONGEST) < 0 ? limit : LONGEST;
    }
}
