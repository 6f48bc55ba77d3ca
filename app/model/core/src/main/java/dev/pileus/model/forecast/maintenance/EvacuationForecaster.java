package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.QuorumReader;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.Origins;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.placement.ScriptedPlacement;
import dev.pileus.model.forecast.placement.ScriptletSession;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes an [EvacuationForecast].
record EvacuationForecaster(
        ClusterImage image,
        String member,
        EvacuationMode mode,
        String remote,
        ServerRules rules,
        ScriptletSetup scriptlet) {
    /// Computes what the server does by itself.
    EvacuationForecast byServer() {
        return forecast(simulatedByServer(), List.of(), false);
    }

    /// Computes the evacuation that also keeps replicas apart. Under a placement scriptlet it only
    /// warns, since the administrator's scriptlet chooses the targets.
    EvacuationForecast forecast() {
        var byServer = simulatedByServer();
        boolean hasReplicas =
                Stream.concat(
                                image.instancesOn(member).stream(),
                                Origins.away(image, member).stream())
                        .anyMatch(ReplicaStops::mayHaveRule);
        var moves =
                hasReplicas && !scriptlet.isSet()
                        ? new ReplicaPlacement(image, member, rules).moves(byServer)
                        : List.<ReplicaMove>of();
        return forecast(moves.isEmpty() ? byServer : simulated(moves), moves, hasReplicas);
    }

    private EvacuationForecast forecast(
            List<InstanceForecast> simulated, List<ReplicaMove> moves, boolean checksReplicas) {
        var starts = new EvacuationStarts(image, member, rules);
        var forecasts = starts.correct(simulated);
        var quorum = QuorumReader.forecast(image, member, rules.guardsVoters());
        var risks = new ArrayList<StartRisk>();
        var sharing = List.<StartRisk>of();
        if (checksReplicas) {
            risks.addAll(ReplicaStops.ofEvacuation(image, member, forecasts, moves));
            sharing = new ReplicaPlacement(image, member, rules).sharing(forecasts, moves);
        }
        risks.addAll(starts.risks());
        return new EvacuationForecast(
                member,
                mode,
                forecasts,
                counts(forecasts),
                quorum,
                EvacuationCautions.of(this, forecasts, quorum),
                steps(forecasts, moves),
                new Obstacles(image, member, rules).toEvacuation(mode),
                risks,
                moves,
                shutdowns(moves),
                sharing);
    }

    private List<ShutdownLimit> shutdowns(List<ReplicaMove> moves) {
        return moves.stream()
                .flatMap(move -> image.instance(move.instance()).stream())
                .filter(this::restarts)
                .map(ShutdownLimit::beforeForce)
                .toList();
    }

    private List<InstanceForecast> simulatedByServer() {
        return scriptlet.isSet()
                ? ScriptedEvacuations.of(this, () -> simulated(List.of()))
                : simulated(List.of());
    }

    private List<InstanceForecast> simulated(List<ReplicaMove> first) {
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
                                .filter(forecast ->
                                        forecast.leaves()
                                                || forecast.destination()
                                                        instanceof Destination.Deleted)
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
