package dev.pileus.command;

import dev.pileus.model.fleet.ClusterCheck;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Phrase;
import java.time.Instant;

/// What `pileus check` prints, in any format.
///
/// @param target the cluster as `--connect` named it
record CheckResult(String target, HealthReport report) {
    /// The exit status when something could not be checked.
    static final int UNKNOWN = 3;

    /// Returns the result for a cluster that could not be checked at all.
    static CheckResult failed(String target, Instant at, Phrase reason) {
        return new CheckResult(target, ClusterCheck.unchecked(at, reason));
    }

    /// Returns the exit status, as monitoring plugins use it.
    int status() {
        return switch (report.verdict()) {
            case FINE -> 0;
            case WARNINGS -> 1;
            case ERRORS -> 2;
            case UNCHECKED -> UNKNOWN;
        };
    }

    /// Returns whether any check could run to its end.
    boolean isReached() {
        return report.unchecked().size() < CheckCode.values().length;
    }
}
