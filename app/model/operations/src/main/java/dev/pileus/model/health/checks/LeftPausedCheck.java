package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds instances that a backup or a move has paused or stopped: an error if its run is dead or
/// overdue.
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
        var work = mark.work();
        if (work == null) {
            reportBackup(run, instance, mark);
            return;
        }
        boolean left = mark.isAbandoned(run.now());
        run.found(
                        left ? Severity.ERROR : Severity.NOTE,
                        Finding.subject(instance.project(), instance.name()),
                        StopMarks.headline(instance, work, left),
                        Phrase.of("pause.work.evidence", mark.owner(), mark.since()),
                        left
                                ? remedy(run, instance, work)
                                : Remedy.show(
                                        Phrase.of("pause.work.busy.advice", StopMarks.advice(work)),
                                        instance))
                .onInstance(InstanceKey.of(instance), brief(mark, left));
    }

    private static Phrase brief(PauseMark mark, boolean left) {
        return Phrase.of(left ? "health.left.brief" : "health.held.brief", mark.stop() ? 1 : 0);
    }

    /// Offers the start only where it can neither disturb a move nor run an instance twice.
    private static Remedy remedy(CheckRun run, Instance instance, Work work) {
        var key = InstanceKey.of(instance);
        if (work == Work.TRANSFER || mayBeWorkedOn(run.image(), key)) {
            return Remedy.show(StopMarks.advice(work), instance);
        }
        return Remedy.propose(
                StopMarks.advice(work),
                Phrase.of("pause.health.resume", key.title()),
                InstanceRequest.ChangePower.of(Power.START, List.of(instance), false));
    }

    /// Compares only the name, since an operation's URL may lack the project, or have the old one.
    private static boolean mayBeWorkedOn(ClusterImage image, InstanceKey key) {
        return Doubt.about(image, Part.OPERATIONS).isPresent()
                || image.operations().stream()
                        .filter(operation -> !operation.isFinished())
                        .flatMap(operation -> operation.entityUrls().stream())
                        .flatMap(url -> InstanceKey.ofUrl(url).stream())
                        .anyMatch(named -> named.name().equals(key.name()));
    }

    private static void reportBackup(CheckRun run, Instance instance, PauseMark mark) {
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
                                InstanceRequest.ChangePower.of(power, List.of(instance), false)))
                .onInstance(InstanceKey.of(instance), brief(mark, left));
    }
}
