package dev.pileus.model.health;

/// One rule. It passes if it reports no finding, no gap and no exemption to the run.
interface HealthCheck {
    void run(CheckRun run);
}
