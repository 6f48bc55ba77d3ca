package dev.pileus.model.rolling;

import dev.pileus.api.Instance;
import dev.pileus.model.change.power.InstanceCommand.Result;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.ReplicaStops;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.TurnOrder;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;

/// Lets a step stop replicas only while another one of each rule runs and is ready. Otherwise the
/// run waits, and then asks. An answer holds for one rule, step and member.
final class ReplicaGate implements AutoCloseable {
    /// How long a successful readiness command counts while the run waits for something else.
    private static final Duration FRESH = Duration.ofMinutes(1);

    private final RunContext context;
    private final Map<InstanceKey, Probe> probes = new HashMap<>();

    /// A readiness command, and when it was last seen to be unfinished.
    private record Probe(Future<Result> result, Instant pendingAt) {
        boolean hasSucceeded() {
            return result.state() == Future.State.SUCCESS && result.resultNow().reason().isEmpty();
        }
    }

    /// What is known of a replica, the best first.
    private enum Readiness {
        READY,
        ASKED,
        UNREADY
    }

    ReplicaGate(RunContext context) {
        this.context = context;
    }

    /// Returns whether a plan may run now; if not, makes the run wait or pause.
    ///
    /// @param gates the step's other preconditions, just read and all passed
    /// @param turn the members that are about to go down
    boolean passes(Gates gates, Step step, MaintenanceForecast forecast, List<String> turn) {

        var away = new HashSet<>(turn);
        away.addAll(TurnOrder.unproven(context.run().members()));
        away.remove(forecast.member());
        var asked = new ArrayList<String>();
        for (var stops : ReplicaStops.of(gates.survey().image(), forecast, away)) {
            var service = stops.rule().title();
            var key = String.join(" ", "last replica", step.name(), forecast.member(), service);
            if (gates.baseline().accepts(key)) {
                continue;
            }
            var readiness = best(stops.serving());
            if (readiness == Readiness.ASKED) {
                asked.add(service);
            } else if (readiness == Readiness.UNREADY) {
                var stopping = Names.of(stops.stopping().stream().map(InstanceKey::title).toList());
                var text =
                        Phrase.of(
                                "replicas.last",
                                service,
                                Names.of(step),
                                forecast.member(),
                                stopping);
                gates.add(Gate.open(Gate.Kind.INSTANCES_BACK, text), Set.of(key));
            }
        }
        if (gates.allPassed() && !asked.isEmpty()) {
            var text = Phrase.of("replicas.waiting", Names.of(asked));
            return context.showWaiting(
                    Gate.open(Gate.Kind.INSTANCES_BACK, text), ReadinessCheck.LIMIT);
        }
        close();
        return context.passes(gates, List.of(forecast.member()), step);
    }

    private Readiness best(List<Instance> replicas) {
        var best = Readiness.UNREADY;
        for (var replica : replicas) {
            var readiness = readiness(replica);
            if (readiness == Readiness.READY) {
                return readiness;
            }
            best = readiness == Readiness.ASKED ? readiness : best;
        }
        return best;
    }

    /// Takes a running replica without a readiness command as ready.
    private Readiness readiness(Instance replica) {
        var check = ReadinessCheck.of(replica, ReadinessCheck.LIMIT);
        if (check.isEmpty()) {
            return Readiness.READY;
        }
        var key = InstanceKey.of(replica);
        var now = context.now();
        var probe = probes.get(key);
        if (probe == null || (probe.hasSucceeded() && now.isAfter(probe.pendingAt().plus(FRESH)))) {
            probe =
                    new Probe(
                            context.cluster().awaitReady(key, check.get(), context.production()),
                            now);
        } else if (probe.result().isDone()) {
            return probe.hasSucceeded() ? Readiness.READY : Readiness.UNREADY;
        }
        probes.put(key, new Probe(probe.result(), now));
        return Readiness.ASKED;
    }

    /// Ends the commands that still run.
    @Override
    public void close() {
        probes.values().forEach(one -> one.result().cancel(true));
        probes.clear();
    }
}
