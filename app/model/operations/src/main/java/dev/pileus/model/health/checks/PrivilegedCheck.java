package dev.pileus.model.health.checks;

import dev.pileus.api.Flags;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;

/// Finds containers with `security.privileged`, in which root is also root on the host.
final class PrivilegedCheck implements HealthCheck {
    private static final String KEY = "security.privileged";

    @Override
    public void run(CheckRun run) {
        if (!run.has(Part.INSTANCES)) {
            return;
        }
        for (var instance : run.instances()) {
            if (!instance.isVirtualMachine() && Flags.isOn(instance.setting(KEY))) {
                run.found(
                        Severity.WARNING,
                        instance,
                        "health.privileged",
                        Phrase.of(
                                instance.config().containsKey(KEY)
                                        ? "health.privileged.own"
                                        : "health.privileged.profile"),
                        Phrase.of("health.privileged.advice"));
            }
        }
    }
}
