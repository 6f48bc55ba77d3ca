package dev.pileus.model.health.watch;

import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The latest outcome of the continuous health checks: none yet, a report, or a failure.
public sealed interface HealthState {
    /// Nothing has been checked yet.
    record Waiting() implements HealthState {}

    /// The health checks have produced a report.
    ///
    /// @param settled false while the first reads are under way, which leave some checks unchecked
    /// @param notice what is wrong with the file that stores the muted findings
    record Checked(HealthReport report, boolean settled, Optional<Phrase> notice)
            implements HealthState {}

    /// A check has thrown an exception, so there is no result.
    record Broken(Phrase reason) implements HealthState {}
}
