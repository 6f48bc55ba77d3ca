package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;

/// Finds instances that have backups stored on the server, on servers that refuse to move such
/// instances.
final class BackupPinsCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers()) {
            return;
        }
        if (!run.image().capabilities().instances().backupsPreventMoves()) {
            run.doesNotApply(Phrase.of("health.exempt.noBackups"));
            return;
        }
        if (!run.has(Part.INSTANCES)) {
            return;
        }
        var observed = StoredBackups.of(run.image()).counts();
        var unknown = new ArrayList<String>();
        for (var instance : run.instances()) {
            var key = InstanceKey.of(instance);
            var count = run.survey().backups().getOrDefault(key, observed.get(key));
            if (count == null) {
                unknown.add(key.title());
            } else if (count > 0) {
                run.found(
                        Severity.NOTE,
                        instance,
                        "health.backups",
                        Phrase.of("health.backups.evidence", count),
                        Phrase.of("health.backups.advice"));
            }
        }
        if (!unknown.isEmpty()) {
            run.couldNotCheck(
                    unknown.size() > StoredBackups.MOST_INSTANCES
                            ? Phrase.of("health.gap.manyBackups", StoredBackups.MOST_INSTANCES)
                            : Phrase.of("health.gap.backups", CheckRun.names(unknown)));
        }
    }
}
