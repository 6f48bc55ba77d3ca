package dev.pileus.model.health;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds virtual machines that restart when they move, for lack of `migration.stateful`.
final class VmNotLiveCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        for (var machine : machines(run)) {
            if (!Flags.isOn(machine.setting("migration.stateful"))) {
                run.found(
                        Severity.NOTE,
                        machine,
                        "health.notLive",
                        Phrase.of("health.notLive.evidence"),
                        Phrase.of("health.notLive.advice"));
            }
        }
    }

    /// Returns the virtual machines of a cluster with several members. If there are none, records
    /// why the check does not apply.
    static List<Instance> machines(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES)) {
            return List.of();
        }
        var machines = run.instances().stream().filter(Instance::isVirtualMachine).toList();
        if (machines.isEmpty()) {
            run.doesNotApply(Phrase.of("health.exempt.noMachines"));
        }
        return machines;
    }
}
