package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Collectors;

/// Finds members in maintenance that answer, and on which no evacuation or restore runs.
final class LeftEvacuatedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster()) {
            return;
        }
        var members =
                run.image().members().stream()
                        .filter(one -> one.condition().inMaintenance() && !OwnWork.isLeftOut(one))
                        .toList();
        if (members.isEmpty() || !run.hasViewer() || !run.has(Part.OPERATIONS, Part.PROFILES)) {
            return;
        }
        var operations =
                run.image().operations().stream()
                        .filter(one -> OperationKind.of(one).isMaintenance())
                        .collect(Collectors.groupingBy(Operation::location));
        for (var member : members) {
            Doubt.about(member).map(DoubtTexts::of).ifPresent(run::couldNotCheck);
            var own = operations.getOrDefault(member.name(), List.of());
            boolean evacuated = member.condition() == MemberStatus.EVACUATED;
            // Reports an Evacuating or Restoring member only if it has no operation, not even a
            // finished one: the status may have been read before the operation ended.
            if (member.answers()
                    && (evacuated ? own.stream().allMatch(Operation::isFinished) : own.isEmpty())) {
                report(run, member, evacuated);
            }
        }
    }

    private static void report(CheckRun run, MemberImage member, boolean evacuated) {
        var name = member.name();
        if (OpenWorkCheck.awaitsStartup(run, name) || OwnWorkFindings.turn(run, name)) {
            return;
        }
        run.found(
                        Severity.WARNING,
                        name,
                        Phrase.of("health.evacuated", name),
                        Phrase.of(
                                evacuated
                                        ? "health.evacuated.evidence"
                                        : "health.evacuated.interrupted"),
                        member.condition() == MemberStatus.RESTORING
                                ? Remedy.show(
                                        Phrase.of("health.evacuated.again"),
                                        new Entity.Member(name))
                                : Remedy.propose(
                                        Phrase.of("health.evacuated.advice"),
                                        Phrase.of("health.evacuated.restore", name),
                                        new MemberRequest.Restore(
                                                name, RestoreMode.EVERYTHING, "")))
                .onMember(name);
    }
}
