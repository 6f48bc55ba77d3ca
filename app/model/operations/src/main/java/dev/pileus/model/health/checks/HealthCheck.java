package dev.pileus.model.health.checks;

/// One health check of a cluster. It passes unless it records in its `CheckRun` a finding, a reason
/// why it could not run, or that it does not apply.
interface HealthCheck {
    void run(CheckRun run);
}
