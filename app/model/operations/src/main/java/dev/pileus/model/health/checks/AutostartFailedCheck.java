package dev.pileus.model.health.checks;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.api.StatusCode;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds instances that failed to autostart: from the server's warnings or, where it records none,
/// from instances that are stopped although their last power state is `RUNNING`.
final class AutostartFailedCheck implements HealthCheck {
    private static final String WARNING = "Failed to autostart instance";
    private static final String WARNING_OF_LXD_6 = "Failed autostarting instance";

    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        if (run.image().capabilities().warnsOfSkewAndAutostart()) {
            if (run.hasViewer() && run.has(Part.WARNINGS)) {
                byUnavailability(run, byWarnings(run));
            }
        } else {
            byPowerState(run, _ -> true);
        }
    }

    /// Reports instances on members with an unavailable pool or network: servers postpone their
    /// start without a warning. Elsewhere, a stopped instance may only be awaiting its turn.
    private static void byUnavailability(CheckRun run, Set<InstanceKey> reported) {
        var members =
                Stream.of(Availability.POOL_WARNING, Availability.NETWORK_WARNING)
                        .flatMap(type -> run.warnings(type).stream())
                        .map(Warning::location)
                        .collect(Collectors.toSet());
        boolean standalone = run.image().members().isEmpty();
        if (!members.isEmpty()) {
            byPowerState(
                    run,
                    one ->
                            (standalone || members.contains(one.location()))
                                    && !reported.contains(InstanceKey.of(one)));
        }
    }

    private static void byPowerState(CheckRun run, Predicate<Instance> candidate) {
        if (run.has(Part.INSTANCES)) {
            run.instances().stream()
                    .filter(one -> candidate.test(one) && shouldRun(run.image(), one))
                    .map(InstanceKey::of)
                    .forEach(key -> report(run, key, Phrase.of("health.autostart.evidence")));
        }
    }

    /// Reports and returns the instances named by "Failed to autostart" warnings. Skips those that
    /// have been started since, as the warning stays until the next automatic start.
    private static Set<InstanceKey> byWarnings(CheckRun run) {
        var seen = new HashSet<InstanceKey>();
        for (var warning : run.warnings(WARNING, WARNING_OF_LXD_6)) {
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
            } else if (run.image()
                            .instance(key.get())
                            .filter(one -> hasStarted(one, warning))
                            .isEmpty()
                    && seen.add(key.get())) {
                report(run, key.get(), evidence);
            }
        }
        return seen;
    }

    private static boolean hasStarted(Instance instance, Warning since) {
        return instance.isUp() || instance.lastUsedAt().isAfter(since.lastSeenAt());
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
                                InstanceRequest.ChangePower.start(List.of(key))))
                .onInstance(key, Phrase.of("health.autostart.brief"));
    }
}
