package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds instances that an evacuation would migrate, but that no other member accepts even when all
/// are online.
final class NoTargetCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES, Part.POOLS, Part.NETWORKS, Part.PROJECTS)) {
            return;
        }
        var eligible = new EligibleMembers(run.image());
        var prediction = new InstancePrediction(run.image());
        for (var instance : run.instances()) {
            if (eligible.of(instance).stream().allMatch(instance.location()::equals)
                    && prediction.hindrance(instance).isEmpty()) {
                run.found(
                        Severity.ERROR,
                        instance,
                        "health.noTarget",
                        evidence(instance, eligible.needs(instance)),
                        advice(run, instance));
            }
        }
    }

    private static Phrase advice(CheckRun run, Instance instance) {
        var group = instance.volatileKey(Instance.CLUSTER_GROUP);
        boolean gone =
                !group.isEmpty()
                        && run.image().members().stream()
                                .noneMatch(member -> member.member().groups().contains(group));
        return gone
                ? Phrase.of("health.noTarget.gone", group)
                : Phrase.of("health.noTarget.advice");
    }

    private static Phrase evidence(Instance instance, EligibleMembers.Needs needs) {
        var groups = needs.group().isEmpty() ? needs.projectGroups() : List.of(needs.group());
        return groups.isEmpty()
                ? Phrase.of("health.noTarget.evidence", instance.location(), needs.architecture())
                : Phrase.of(
                        "health.noTarget.group",
                        instance.location(),
                        needs.architecture(),
                        CheckRun.names(groups));
    }
}
