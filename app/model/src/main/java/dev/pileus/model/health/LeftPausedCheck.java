package dev.pileus.model.health;

import dev.pileus.api.Instance;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.internal.backup.pause.PauseMark;
import dev.pileus.model.request.InstanceRequest;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds instances that a backup has paused or stopped: an error if its run is dead or overdue.
final class LeftPausedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has(Part.INSTANCES)) {
            return;
        }
        for (var instance : run.instances()) {
            PauseMark.of(instance)
                    .filter(mark -> mark.holds(instance))
                    .ifPresent(mark -> report(run, instance, mark));
        }
    }

    private static void report(CheckRun run, Instance instance, PauseMark mark) {
        var title = InstanceKey.of(instance).title();
        var power = mark.stop() ? Power.START : Power.UNFREEZE;
        boolean left = mark.isAbandoned(run.now());
        var headline = left ? "pause.health.left" : "pause.health.busy";
        var advice = left ? "pause.health.left.advice" : "pause.health.busy.advice";
        run.found(
                left ? Severity.ERROR : Severity.NOTE,
                Finding.subject(instance.project(), instance.name()),
                Phrase.of(headline, title, mark.stop() ? 1 : 0),
                Phrase.of("pause.health.evidence", mark.owner(), mark.since()),
                Remedy.propose(
                        Phrase.of(advice, mark.until()),
                        Phrase.of("pause.health.resume", title),
                        InstanceRequest.ChangePower.of(power, List.of(instance), false)));
    }
}
