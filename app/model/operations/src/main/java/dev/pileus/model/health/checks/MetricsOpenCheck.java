package dev.pileus.model.health.checks;

import dev.pileus.api.Flags;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;

/// Warns if the metrics endpoint can be read without a client certificate, because
/// `core.metrics_authentication` is off.
final class MetricsOpenCheck implements HealthCheck {
    private static final String KEY = "core.metrics_authentication";

    @Override
    public void run(CheckRun run) {
        var value = run.setting(KEY);
        if (run.hasSettings() && !value.isEmpty() && !Flags.isOn(value)) {
            run.found(
                    Severity.WARNING,
                    Finding.CLUSTER,
                    Phrase.of("health.metrics"),
                    Phrase.of("health.metrics.evidence", value),
                    Remedy.propose(
                            Phrase.of("health.metrics.advice"),
                            Phrase.of("health.fix"),
                            SettingsRequest.of(run.image(), KEY, "")));
        }
    }
}
