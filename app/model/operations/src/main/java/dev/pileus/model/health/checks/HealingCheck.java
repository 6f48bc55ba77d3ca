package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;

/// Warns if `cluster.healing_threshold` is set although there is no shared pool whose instances
/// could be moved, or although the server does not fence failed members.
final class HealingCheck implements HealthCheck {
    private static final String KEY = "cluster.healing_threshold";

    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster()) {
            return;
        }
        var capabilities = run.image().capabilities();
        if (!capabilities.cluster().healsMembers()) {
            run.doesNotApply(Phrase.of("health.exempt.noHealing"));
            return;
        }
        var threshold = run.setting(KEY);
        if (!run.hasSettings() || threshold.matches("0*") || !run.has(Part.POOLS)) {
            return;
        }
        boolean shared =
                run.image().definitions().pools().stream()
                        .anyMatch(capabilities.storage()::isShared);
        if (shared && capabilities.cluster().fencesMembers()) {
            return;
        }
        run.found(
                shared ? Severity.NOTE : Severity.WARNING,
                Finding.CLUSTER,
                Phrase.of(shared ? "health.healing.fencing" : "health.healing"),
                Phrase.of(
                        shared ? "health.healing.fencing.evidence" : "health.healing.evidence",
                        threshold),
                shared
                        ? Remedy.open(
                                Phrase.of("health.healing.fencing.advice"), Remedy.Page.SETTINGS)
                        : Remedy.propose(
                                Phrase.of("health.healing.advice"),
                                Phrase.of("health.fix"),
                                SettingsRequest.of(run.image(), KEY, "")));
    }
}
