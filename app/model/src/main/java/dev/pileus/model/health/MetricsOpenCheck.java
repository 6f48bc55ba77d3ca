package dev.pileus.model.health;

import dev.pileus.api.Flags;
import dev.pileus.model.text.Phrase;

/// Finds metrics that need no certificate.
final class MetricsOpenCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        var value = run.setting("core.metrics_authentication");
        if (run.has() && run.hasAdministrator() && !value.isEmpty() && !Flags.isOn(value)) {
            run.found(
                    Severity.WARNING,
                    Finding.CLUSTER,
                    Phrase.of("health.metrics"),
                    Phrase.of("health.metrics.evidence", value),
                    Remedy.open(Phrase.of("health.metrics.advice"), Remedy.Page.SETTINGS));
        }
    }
}
