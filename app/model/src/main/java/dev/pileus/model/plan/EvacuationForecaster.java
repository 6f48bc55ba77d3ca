package dev.pileus.model.plan;

import dev.pileus.api.Instance;
import dev.pileus.model.plan.Quorum.MemberCount;
import dev.pileus.model.scriptlet.ScriptletSession;
import dev.pileus.model.scriptlet.ScriptletSetup;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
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
    EvacuationPlan plan() {
        var starts = new EvacuationStarts(image, member, rules);
        var forecasts =
                starts.correct(
                        scriptlet.isSet()
                                ? ScriptedEvacuations.of(this, this::forecasts)
                                : forecasts());
        var quorum = QuorumReader.forecast(image, member, rules.guardsVoters());
        var cautions = new ArrayList<>(starts.cautions());
        cautions.addAll(EvacuationCautions.of(this, forecasts, quorum));
        return new EvacuationPlan(
                member,
                mode,
                forecasts,
                counts(forecasts),
                quorum,
                cautions,
                steps(forecasts),
                new Obstacles(image, member, rules).toEvacuation(mode));
    }

    private List<InstanceForecast> forecasts() {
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
            runs.add(new EvacuationSimulation(image, member, mode, rules, scripted).run(order));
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

    private List<PlanStep> steps(List<InstanceForecast> forecasts) {
        var commands = new StockCommands(image.server().product(), remote);
        var stops =
                forecasts.stream()
                        .filter(one -> one.meanwhile() == UserImpact.DELETED)
                        .filter(one -> one.action().moves())
                        .map(one ->
                                new PlanStep(
                                        new PlanStep.Sentence.StopEphemeral(member, one.key()),
                                        commands.of("stop", one.instance(), one.project())));
        return Stream.concat(stops, Stream.of(evacuation(commands))).toList();
    }

    private PlanStep evacuation(StockCommands commands) {
        return new PlanStep(
                new PlanStep.Sentence.Evacuate(member, mode), commands.evacuate(member, mode));
    }
}
