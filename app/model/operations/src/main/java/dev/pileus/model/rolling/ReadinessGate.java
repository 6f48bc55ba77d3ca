package dev.pileus.model.rolling;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.power.InstanceCommand.Result;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Waits for the readiness commands of instances, and pauses the run if one keeps failing. Saves
/// only what the administrator accepts, so a resumed run asks the instances again.
final class ReadinessGate implements AutoCloseable {
    private final RunContext context;
    private final List<Probe> probes = new ArrayList<>();

    /// The instances that `probes` were chosen from.
    private List<InstanceKey> asked = List.of();

    private record Probe(Instance instance, ReadinessCheck check, Future<Result> result) {
        InstanceKey key() {
            return InstanceKey.of(instance);
        }
    }

    ReadinessGate(RunContext context) {
        this.context = context;
    }

    /// Returns whether the instances are ready; if not, makes the run wait or pause. Leaves stopped
    /// ones to the other checks.
    ///
    /// @param after the step that has restarted them; `CHECK` before the members' turn, when an
    ///   accepted failure holds for the rest of the run
    boolean passes(
            Step after, List<String> members, List<InstanceKey> keys, Supplier<RunSurvey> fresh) {
        if (probes.isEmpty() || !asked.equals(keys)) {
            close();
            var gates = new Gates(fresh.get(), context.run().request(), context.run().baseline());
            if (!context.passes(gates, List.of(), after)) {
                return false;
            }
            keys.stream()
                    .filter(key -> !isAccepted(Step.CHECK, key) && !isAccepted(after, key))
                    .flatMap(key -> gates.survey().image().instance(key).stream())
                    .filter(one -> one.statusCode() != StatusCode.STOPPED)
                    .forEach(this::start);
            asked = keys;
        }
        var open = probes.stream().filter(one -> !one.result().isDone()).toList();
        if (!open.isEmpty()) {
            var names = Names.of(open.stream().map(one -> one.key().title()).toList());
            var gate =
                    Gate.open(
                            Gate.Kind.INSTANCES_BACK, Phrase.of("rollingrun.ready.waiting", names));
            var limits = open.stream().map(one -> one.check().limit());
            return context.showWaiting(
                    gate, limits.max(Comparator.<Duration>naturalOrder()).orElseThrow());
        }
        var failed =
                probes.stream()
                        .filter(one -> one.result().resultNow().reason().isPresent())
                        .toList();
        close();
        return failed.isEmpty()
                || context.askToAccept(
                        members,
                        after,
                        failed.stream().map(one -> remark(after, one)).toList(),
                        failed.stream()
                                .map(one -> acceptance(after, one.key()))
                                .collect(Collectors.toSet()));
    }

    private void start(Instance instance) {
        ReadinessCheck.of(instance, ReadinessCheck.LIMIT)
                .ifPresent(check -> {
                    var key = InstanceKey.of(instance);
                    var result = context.cluster().awaitReady(key, check, context.production());
                    probes.add(new Probe(instance, check, result));
                });
    }

    /// Returns the pause's remark about an instance. The command's output follows in quoted lines.
    private static Remark remark(Step after, Probe probe) {
        var key =
                after == Step.CHECK ? "rollingrun.ready.failed.before" : "rollingrun.ready.failed";
        var result = probe.result().resultNow();
        var why =
                Phrase.of(
                        "rollingrun.ready.failed.for",
                        probe.check().limit(),
                        result.reason().orElseThrow());
        var lines = new ArrayList<>(List.of(probe.check().fault().orElse(why)));
        result.output().lines().forEach(line -> lines.add(Phrase.verbatim("> " + line)));
        return new Remark(
                Tone.CAUTION,
                Phrase.of(key, probe.key().title(), probe.instance().location()),
                new Phrase.Joined("\n", lines));
    }

    private boolean isAccepted(Step after, InstanceKey instance) {
        return context.run().baseline().accepts(acceptance(after, instance));
    }

    /// Settling shares the key of the restore, since nothing restarts in between.
    private static String acceptance(Step after, InstanceKey instance) {
        return "unready " + (after == Step.SETTLE ? Step.RESTORE : after) + " " + instance.title();
    }

    /// Ends the commands that still run.
    @Override
    public void close() {
        probes.forEach(one -> one.result().cancel(true));
        probes.clear();
    }
}
