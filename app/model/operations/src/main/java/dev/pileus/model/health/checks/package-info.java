/// Holds one class for each health check, and runs them all on an image and a survey. Start with
/// [HealthChecks]; [CheckRun] is what a check reads and records.
@NullMarked
package dev.pileus.model.health.checks;

import org.jspecify.annotations.NullMarked;
