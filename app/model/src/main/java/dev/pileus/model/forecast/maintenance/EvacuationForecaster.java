package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.InstanceForecast;
import dev.pileus.model.forecast.InstancePrediction;
import dev.pileus.model.forecast.PlanStep;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.QuorumReader;
import dev.pileus.model.forecast.ScriptedPlacement;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.Origins;
import dev.pileus.model.forecast.scriptlet.ScriptletSession;
import dev.pileus.model.forecast.scriptlet.ScriptletSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes an evacuation plan.
record EvacuationForecaster(
        ClusterImage image,
        String member,
        EvacuationMode mode,
        String remote,
        ServerRules rules,
        ScriptletSetup scriptlet) {
    /// Computes what the server does by itself.
    MaintenanceForecast<EvacuationPlan> byServer() {
        return plan(
                scriptlet.isSet()
                        ? ScriptedEvacuations.of(this, () -> forecasts(List.of()))
                        : forecasts(List.of()),
                List.of());
    }

    /// Computes the plan that also keeps replicas apart. Under a placement scriptlet it only warns,
    /// since the administrator's scriptlet chooses the targets.
    MaintenanceForecast<EvacuationPlan> plan() {
        var stock = byServer();
        if (Stream.concat(image.instancesOn(member).stream(), Origins.away(image, member).stream())
                .noneMatch(ReplicaStops::mayHaveRule)) {
            return stock;
        }
        var replicas = new ReplicaPlacement(image, member, rules);
        var moves =
                scriptlet.isSet() ? List.<ReplicaMove>of() : replicas.moves(forecasts(List.of()));
        var forecast = moves.isEmpty() ? stock : plan(forecasts(moves), moves);
        return new MaintenanceForecast<>(
                forecast.plan(),
                ReplicaStops.risks(image, forecast),
                moves,
                forecast.shutdowns(),
                replicas.sharing(forecast.plan().instances()));
    }

    private MaintenanceForecast<EvacuationPlan> plan(
            List<InstanceForecast> simulated, List<ReplicaMove> moves) {
        var starts = new EvacuationStarts(image, member, rules);
        var forecasts = starts.correct(simulated);
        var quorum = QuorumReader.forecast(image, member, rules.guardsVoters());
        var shutdowns =
                moves.stream()
                        .flatMap(move -> image.instance(move.instance()).stream())
                        .filter(this::restarts)
                        .map(ShutdownLimit::beforeForce)
                        .toList();
        var plan =
                new EvacuationPlan(
                        member,
                        mode,
                        forecasts,
                        counts(forecasts),
                        quorum,
                        EvacuationCautions.of(this, forecasts, quorum),
                        steps(forecasts, moves),
                        new Obstacles(image, member, rules).toEvacuation(mode));
        return new MaintenanceForecast<>(plan, starts.risks(), moves, shutdowns, List.of());
    }

    private List<InstanceForecast> forecasts(List<ReplicaMove> first) {
        var instances = image.instancesOn(member);
        var session =
                scriptlet.isSet() && !instances.isEmpty()
                        ? Optional.of(new ScriptletSession(image, scriptlet))
                        : Optional.<ScriptletSession>empty();
        int atOnce = Math.min(instances.size(), scriptedAtOnce());
        var runs = new ArrayList<List<InstanceForecast>>();
        for (var order : ProjectOrders.of(instances)) {
            var scripted =
                    session.map(one -> ScriptedPlacement.ofEvacuation(one, rules, member, atOnce));
            runs.add(
                    new EvacuationSimulation(image, member, mode, rules, scripted)
                            .run(first, order));
        }
        return MergedForecasts.of(image, runs);
    }

    /// Returns how many instances the member may migrate at once. Assumes two on a server that
    /// migrates in parallel while its number of hardware threads is unknown.
    int scriptedAtOnce() {
        int processors = image.processorsOf(member);
        return processors == 0 && rules.worksInParallel() ? 2 : rules.atOnce(processors);
    }

    private List<MemberCount> counts(List<InstanceForecast> forecasts) {
        var before = image.instancesByMember();
        Map<String, Long> arrivals =
                forecasts.stream()
                        .map(one -> one.destination().targets())
                        .filter(targets -> !targets.isEmpty())
                        .collect(Collectors.groupingBy(List::getFirst, Collectors.counting()));
        var leaving =
                Math.toIntExact(
                        forecasts.stream()
                                .map(InstanceForecast::destination)
                                .filter(to ->
                                        to instanceof Destination.Deleted
                                                || isPlacedElsewhere(to)
                                                || !to.targets().isEmpty())
                                .count());
        return image.members().stream()
                .map(one -> {
                    int now = before.getOrDefault(one.name(), List.of()).size();
                    int change =
                            one.name().equals(member)
                                    ? -leaving
                                    : arrivals.getOrDefault(one.name(), 0L).intValue();
                    return new MemberCount(one.name(), now, now + change);
                })
                .toList();
    }

    /// Returns whether an instance leaves for a member that cannot be predicted.
    private static boolean isPlacedElsewhere(Destination destination) {
        return destination instanceof Destination.NotPredictable(var cause)
                && cause != Destination.Cause.POOL_KIND;
    }

    Map<InstanceKey, Instance> instances() {
        return image.instancesOn(member).stream()
                .collect(Collectors.toMap(InstanceKey::of, Function.identity()));
    }

    private List<PlanStep> steps(List<InstanceForecast> forecasts, List<ReplicaMove> moves) {
        var commands = new StockCommands(image.server().product(), remote);
        var stops =
                forecasts.stream()
                        .filter(one -> one.meanwhile() == UserImpact.DELETED)
                        .filter(one -> one.action().moves())
                        .map(one ->
                                new PlanStep(
                                        new PlanStep.Sentence.StopEphemeral(member, one.key()),
                                        commands.of("stop", one.instance(), one.project())));
        return Stream.concat(stops, Stream.of(evacuation(commands, moves))).toList();
    }

    private boolean restarts(Instance moved) {
        return moved.isUp() && !new InstancePrediction(image).migratesLive(moved, mode);
    }

    /// Returns the step of the evacuation, which begins with the plan's own moves.
    private PlanStep evacuation(StockCommands commands, List<ReplicaMove> moves) {
        var lines = new ArrayList<String>();
        for (var move : moves) {
            var instance = image.instance(move.instance()).orElseThrow();
            var name = instance.name();
            var project = instance.project();
            if (Origins.of(instance).isEmpty()) {
                var origin = Instance.EVACUATE_ORIGIN + "=" + member;
                lines.add(commands.of("config set", name, project, origin));
            }
            var carry = commands.move(move.instance(), move.target());
            lines.addAll(
                    restarts(instance)
                            ? List.of(
                                    commands.of("stop", name, project),
                                    carry,
                                    commands.of("start", name, project))
                            : List.of(carry));
        }
        lines.add(commands.evacuate(member, mode));
        return new PlanStep(new PlanStep.Sentence.Evacuate(member, mode), String.join("\n", lines));
    }
}
