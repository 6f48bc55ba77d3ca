package dev.pileus.model.health.checks;

import dev.pileus.api.Flags;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.stops.UnaskedStops;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds instances that have crashed or were shut down from inside, and have not run since.
final class StoppedItselfCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has(Part.INSTANCES)) {
            return;
        }
        var known = UnaskedStops.in(run.image());
        known.standing(run.image(), run.now()).forEach(stop -> report(run, stop));
        if (!known.watched()) {
            run.doesNotApply(Phrase.of("health.exempt.unwatched"));
        }
    }

    private static void report(CheckRun run, UnaskedStops.Stop stop) {
        var key = stop.instance();
        var autostart = run.image().instance(key).orElseThrow().setting("boot.autostart");
        boolean dispensable =
                !autostart.isEmpty() && !autostart.equals("last-state") && !Flags.isOn(autostart);
        run.found(
                        dispensable ? Severity.NOTE : Severity.ERROR,
                        Finding.subject(key.project(), key.name()),
                        stop.at().getEpochSecond(),
                        Phrase.of("health.stopped", key.title(), stop.at()),
                        Phrase.of("health.stopped.evidence"),
                        Remedy.propose(
                                Phrase.of("health.stopped.advice"),
                                Phrase.of("health.autostart.start", key.name()),
                                InstanceRequest.ChangePower.start(List.of(key))))
                .onInstance(key, Phrase.of("health.stopped.brief", stop.at()));
    }
}
