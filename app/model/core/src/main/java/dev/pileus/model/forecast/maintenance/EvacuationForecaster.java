package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.QuorumReader;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.LeavingMembers;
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
        List<InstanceKey> staying,
        String remote,
        ServerRules rules,
        ScriptletSetup scriptlet) {
    /// Computes what the server does by itself.
    EvacuationForecast byServer() {
        return forecast(List.of(), simulatedByServer(), List.of(), Optional.empty());
    }

    /// Computes the console's own moves, and what the server does with the other instances.
    EvacuationForecast forecast() {
        var instances = ProjectOrders.of(image.instancesOn(member)).getFirst();
        var apart = ApartRules.of(image);
        var targets = new MoveTargets(image, member, rules, apart);
        var underScriptlet = scriptlet.isSet() ? simulatedByServer() : List.<InstanceForecast>of();
        var choice = new EvacuationMoves(this, targets, underScriptlet);
        var moves = ReplicaStops.inTurn(image, choice.of(instances), instances);
        var own = new ArrayList<InstanceForecast>();
        for (var move : moves) {
            move.parts().forEach(part -> own.add(choice.forecast(move, part)));
        }
        var others = moves.isEmpty() && scriptlet.isSet() ? underScriptlet : simulated(moves);
        return forecast(own, others, moves, Optional.of(new ReplicaSharing(image, apart, targets)));
    }

    private EvacuationForecast forecast(
            List<InstanceForecast> own,
            List<InstanceForecast> others,
            List<PlannedMove> moves,
            Optional<ReplicaSharing> replicas) {
        var starts = new EvacuationStarts(image, member, rules);
        var forecasts = starts.correct(moves, own, others);
        var quorum = QuorumReader.forecast(image, member, rules.guardsVoters());
        var risks = new ArrayList<StartRisk>();
        if (replicas.isPresent()) {
            risks.addAll(ReplicaStops.ofEvacuation(image, member, forecasts, moves));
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
                new Obstacles(image, member, rules).toEvacuation(mode, moves),
                risks,
                moves,
                stops(forecasts),
                replicas.map(sharing -> sharing.risks(forecasts)).orElse(List.of()),
                claim(forecasts));
    }

    private WorkClaim claim(List<InstanceForecast> forecasts) {
        var keys = forecasts.stream().map(InstanceForecast::key).toList();
        var targets =
                forecasts.stream().flatMap(forecast -> forecast.destination().targets().stream());
        return WorkClaim.of(WorkClaim.Kind.EVACUATION, member)
                .withPeers(targets.toList())
                .withInstances(keys, ApartRules.services(image, keys));
    }

    /// Returns the limits of the instances that the console shuts down in place. It leaves to the
    /// server those that the user wants stopped in another way.
    private List<ShutdownLimit> stops(List<InstanceForecast> forecasts) {
        return forecasts.stream()
                .filter(forecast -> forecast.meanwhile() == UserImpact.STOPPED_UNTIL_RESTORE)
                .filter(forecast ->
                        forecast.action() == EvacuationAction.STOP || forecast.action().moves())
                .flatMap(forecast -> image.instance(forecast.key()).stream())
                .filter(instance -> !instance.ephemeral())
                .map(ShutdownLimit::forMove)
                .toList();
    }

    private List<InstanceForecast> simulatedByServer() {
        return scriptlet.isSet()
                ? ScriptedEvacuations.of(this, () -> simulated(List.of()))
                : simulated(List.of());
    }

    /// Simulates the server's operation for the instances that these moves leave to it.
    private List<InstanceForecast> simulated(List<PlannedMove> moves) {
        var moved =
                moves.stream()
                        .flatMap(move -> move.instances().stream())
                        .collect(Collectors.toSet());
        var instances =
                image.instancesOn(member).stream()
                        .filter(instance -> !moved.contains(InstanceKey.of(instance)))
                        .toList();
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
                            .run(moves, order));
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

    private List<PlanStep> steps(List<InstanceForecast> forecasts, List<PlannedMove> moves) {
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

    /// Returns the step of the evacuation. Its commands begin with the moves that the stock
    /// client's evacuation would not make, or not in this order or to these members.
    private PlanStep evacuation(StockCommands commands, List<PlannedMove> moves) {
        var lines = new ArrayList<String>();
        boolean joint = LeavingMembers.in(image).includes(member);
        for (var move : moves) {
            if (joint || !move.volumes().isEmpty() || !move.services().isEmpty()) {
                move.parts().forEach(part -> lines.addAll(origin(commands, part)));
                lines.addAll(move.commands(commands));
            }
        }
        lines.add(commands.evacuate(member, mode));
        return new PlanStep(new PlanStep.Sentence.Evacuate(member, mode), String.join("\n", lines));
    }

    private List<String> origin(StockCommands commands, PlannedMove.Part part) {
        var instance = part.instance();
        return Stream.of(Instance.EVACUATE_ORIGIN, Origins.OWN_KEY)
                .filter(key -> member.equals(part.keys().get(key)))
                .map(key ->
                        commands.of(
                                "config set",
                                instance.name(),
                                instance.project(),
                                key + "=" + member))
                .toList();
    }
}
