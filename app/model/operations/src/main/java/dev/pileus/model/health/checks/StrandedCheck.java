package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.maintenance.LeftoverInstances;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.text.Phrase;

/// Finds instances that are still where an evacuation moved them, although their original member is
/// online again, and those whose original member is gone.
final class StrandedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES, Part.OPERATIONS)
                || run.instances().stream().allMatch(one -> Origins.of(one).isEmpty())) {
            return;
        }
        for (var instance : run.instances()) {
            var origin = Origins.of(instance);
            if (!origin.isEmpty() && run.image().member(origin).isEmpty()) {
                run.found(
                        Severity.NOTE,
                        instance,
                        "health.origin",
                        Phrase.of("health.origin.evidence", origin),
                        Phrase.of("health.origin.advice"));
            }
        }
        for (var leftovers : LeftoverInstances.of(run.image())) {
            var away = leftovers.away();
            var member = leftovers.member();
            // A recorded evacuation moves the instances before the member's status changes.
            if (!away.isEmpty() && OwnWork.of(run.image()).jobOn(member).isEmpty()) {
                run.found(
                                Severity.WARNING,
                                member,
                                away.size(),
                                Phrase.of("health.stranded", member, away.size()),
                                Phrase.of(
                                        "health.stranded.evidence",
                                        CheckRun.names(
                                                away.stream().map(InstanceKey::title).toList())),
                                Remedy.propose(
                                        Phrase.of("health.stranded.advice"),
                                        Phrase.of("health.stranded.move"),
                                        new InstanceRequest.Move(away, member)))
                        .onMember(member);
            }
        }
    }
}
