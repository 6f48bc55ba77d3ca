package dev.pileus.model.health;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.api.StatusCode;
import dev.pileus.model.request.InstanceRequest;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;

/// Finds instances that failed to autostart: from the server's warnings or, on servers that record
/// no such warning, from instances that are stopped although their last power state is `RUNNING`.
final class AutostartFailedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        if (run.image().capabilities().warnsOfSkewAndAutostart()) {
            if (run.hasViewer() && run.has(Part.WARNINGS)) {
                byWarnings(run);
            }
        } else if (run.has(Part.INSTANCES)) {
            run.instances().stream()
                    .filter(one -> shouldRun(run.image(), one))
                    .forEach(one ->
                            report(
                                    run,
                                    InstanceKey.of(one),
                                    Phrase.of("health.autostart.evidence")));
        }
    }

    /// Reports the instances named by "Failed to autostart" warnings. Skips those that are running
    /// again, since the warning stays until the next automatic start.
    private static void byWarnings(CheckRun run) {
        var seen = new HashSet<InstanceKey>();
        for (var warning : run.warnings("Failed to autostart instance")) {
            var evidence = Phrase.of("health.serverSays", warning.lastMessage());
            var key =
                    InstanceKey.ofUrl(
                            warning.entityUrl(),
                            warning.project().isEmpty() ? Project.DEFAULT : warning.project());
            if (key.isEmpty()) {
                run.found(
                        Severity.WARNING,
                        warning.uuid(),
                        Phrase.of("health.autostart.unnamed"),
                        evidence,
                        Remedy.open(Phrase.of("health.autostart.advice"), Remedy.Page.WARNINGS));
            } else if (run.image().instance(key.get()).filter(Instance::isUp).isEmpty()
                    && seen.add(key.get())) {
                report(run, key.get(), evidence);
            }
        }
    }

    private static boolean shouldRun(ClusterImage image, Instance instance) {
        var autostart = instance.setting("boot.autostart");
        return instance.statusCode() == StatusCode.STOPPED
                && instance.volatileKey(Instance.LAST_POWER).equals("RUNNING")
                && (autostart.isEmpty() || autostart.equals("last-state") || Flags.isOn(autostart))
                && image.member(instance.location())
                        .filter(one -> one.condition() != MemberStatus.ONLINE)
                        .isEmpty();
    }

    private static void report(CheckRun run, InstanceKey key, Phrase evidence) {
        run.found(
                Severity.WARNING,
                Finding.subject(key.project(), key.name()),
                Phrase.of("health.autostart", key.title()),
                evidence,
                Remedy.propose(
                        Phrase.of("health.autostart.advice"),
                        Phrase.of("health.autostart.start", key.name()),
                        InstanceRequest.ChangePower.start(List.of(key))));
    }
}
