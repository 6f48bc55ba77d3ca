package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.instances.mover.FinishMoveRequest;
import dev.pileus.model.text.Phrase;

/// Finds the moves between members that have not ended: an error if the console of one is gone and
/// an instance is down for it.
final class UnfinishedMoveCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES)) {
            return;
        }
        for (var mark : MoveMark.all(run.instances())) {
            var key = mark.instance();
            boolean abandoned = mark.isAbandoned(run.now());
            boolean down =
                    mark.runs() && run.image().instance(key).filter(Instance::isUp).isEmpty();
            var left = down ? Severity.ERROR : Severity.WARNING;
            var advice =
                    FinishMoveRequest.hasArrived(mark, run.image())
                            ? "move.health.complete"
                            : "move.health.back";
            run.found(
                            abandoned ? left : Severity.NOTE,
                            Finding.subject(key.project(), key.name()),
                            Phrase.of(
                                    abandoned ? "move.health.left" : "move.health.busy",
                                    key.title(),
                                    mark.from(),
                                    mark.to()),
                            Phrase.of("move.health.evidence", mark.owner(), mark.since()),
                            Remedy.propose(
                                    Phrase.of(
                                            abandoned ? advice : "move.health.busy.advice",
                                            mark.arguments()),
                                    Phrase.of("move.finish.run"),
                                    new FinishMoveRequest(key)))
                    .onInstance(
                            key,
                            Phrase.of(abandoned ? "health.move.brief" : "health.moving.brief"));
        }
    }
}
