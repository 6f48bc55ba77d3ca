package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.AutoStart;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import dev.pileus.model.forecast.move.MoveRules;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes a [RestoreForecast].
record RestoreForecaster(
        ClusterImage image, String member, RestoreMode mode, String remote, ServerRules rules) {
    RestoreForecast forecast() {
        var away = inServerOrder(Origins.away(image.instances(), member).stream());
        boolean skips = mode == RestoreMode.SKIP;
        var moves = skips ? List.<PlannedMove>of() : ReplicaStops.inTurn(image, moves(away), away);
        // An online member only gets back what an interrupted restore has left away.
        boolean byServer = image.isInMaintenance(member) || moves.isEmpty();
        var starts = new StartForecast(image);
        var starting = skips || !byServer ? List.<Instance>of() : starting();
        starting.forEach(one -> starts.add(one, List.of(member), ArrivalMode.STARTED));
        var moved =
                moves.stream()
                        .flatMap(move -> move.instances().stream())
                        .collect(Collectors.toSet());
        var returning = new ArrayList<ReturnForecast>();
        var staying = new ArrayList<Instance>();
        for (var instance : away) {
            if (moved.contains(InstanceKey.of(instance))) {
                continue;
            }
            if (!skips && byServer && Origins.isKnownToServer(instance)) {
                returning.add(returning(instance, starts));
            } else {
                staying.add(instance);
            }
        }
        var prospects = new MoveProspects(starts, moves);
        moves.forEach(move -> returning.addAll(returning(move, prospects)));
        var risks = new ArrayList<>(ReplicaStops.ofRestore(image, member, returning, moves));
        risks.addAll(starts.risks());
        var others = away.stream().filter(one -> !moved.contains(InstanceKey.of(one))).toList();
        return new RestoreForecast(
                member,
                mode,
                returning,
                starting.stream().map(InstanceKey::of).toList(),
                counts(returning),
                cautions(away, staying),
                byServer ? List.of(step(moves)) : List.of(),
                new Obstacles(image, member, rules).toRestore(mode, others, moves),
                risks,
                moves,
                claim(returning));
    }

    private WorkClaim claim(List<ReturnForecast> returning) {
        var keys = returning.stream().map(ReturnForecast::key).toList();
        return WorkClaim.of(WorkClaim.Kind.RESTORE, member)
                .withPeers(returning.stream().map(ReturnForecast::from).toList())
                .withInstances(keys, ApartRules.services(image, keys));
    }

    private List<PlannedMove> moves(List<Instance> away) {
        var planning = new MoveRules(image, MoveRules.Occasion.RESTORE, EvacuationMode.AUTOMATIC);
        var moves = new ArrayList<PlannedMove>();
        var moving = new HashSet<InstanceKey>();
        for (var instance : away) {
            if (!moving.contains(InstanceKey.of(instance))) {
                group(instance)
                        .ifPresent(group -> {
                            moving.addAll(group.keys());
                            moves.add(
                                    planning.plan(
                                            group,
                                            member,
                                            this::isLive,
                                            one -> stopped(one) == UserImpact.STARTS_THERE));
                        });
            }
        }
        return moves;
    }

    /// Returns what comes back with an instance; empty if the console cannot move it. One that has
    /// left without its volumes returns to them.
    private Optional<VolumeGroup> group(Instance instance) {
        var group = VolumeGroup.of(image, instance);
        if (group.takenOn(member, image.definitions()).isEmpty()
                && group.instances().stream().allMatch(this::canReturn)) {
            return Optional.of(group);
        }
        return Optional.of(VolumeGroup.alone(instance))
                .filter(_ -> Origins.isKnownToServer(instance) && canReturn(instance));
    }

    private boolean canReturn(Instance instance) {
        return Origins.of(instance).equals(member)
                && !(instance.ephemeral() && instance.isUp())
                && instance.statusCode() != StatusCode.ERROR
                && !isOffline(instance.location())
                && !isRefused(instance);
    }

    private boolean isLive(Instance instance) {
        return new InstancePrediction(image).migratesLive(instance, EvacuationMode.AUTOMATIC);
    }

    private static List<ReturnForecast> returning(PlannedMove move, MoveProspects prospects) {
        return move.parts().stream()
                .map(part ->
                        new ReturnForecast(
                                part.instance().project(),
                                part.instance().name(),
                                part.up(),
                                move.from(),
                                prospects.impact(part.instance(), part.impact())))
                .toList();
    }

    private static List<Instance> inServerOrder(Stream<Instance> instances) {
        return ProjectOrders.of(instances.toList()).getFirst();
    }

    /// Predicts an instance's return from its own evacuation action, since servers do not remember
    /// the mode of the evacuation.
    private ReturnForecast returning(Instance instance, StartForecast starts) {
        boolean up = instance.isUp();
        var running = isLive(instance) ? UserImpact.STAYS_UP : UserImpact.RESTARTS;
        var planned = up ? running : stopped(instance);
        var prospect = starts.add(instance, List.of(member), ArrivalMode.of(planned));
        // The console starts again what a failed restore has stopped on its current member.
        boolean resumes = prospect == StartForecast.Prospect.COPY_FAILS && instance.isRunning();
        return new ReturnForecast(
                instance.project(),
                instance.name(),
                up,
                instance.location(),
                resumes ? UserImpact.LEFT_RUNNING : starts.impact(instance, prospect, planned));
    }

    private UserImpact stopped(Instance instance) {
        return rules.startsReturning() && AutoStart.isStoppedForNow(instance)
                ? UserImpact.STARTS_THERE
                : UserImpact.WAS_STOPPED;
    }

    private List<Instance> starting() {
        return inServerOrder(image.instancesOn(member).stream().filter(AutoStart::isStoppedForNow));
    }

    private List<MemberCount> counts(List<ReturnForecast> returning) {
        var leaving =
                returning.stream()
                        .collect(
                                Collectors.groupingBy(ReturnForecast::from, Collectors.counting()));
        var before = image.instancesByMember();
        return image.members().stream()
                .map(one -> {
                    int now = before.getOrDefault(one.name(), List.of()).size();
                    int lost = leaving.getOrDefault(one.name(), 0L).intValue();
                    int gained = one.name().equals(member) ? returning.size() : 0;
                    return new MemberCount(one.name(), now, now - lost + gained);
                })
                .toList();
    }

    private List<Caution> cautions(List<Instance> away, List<Instance> staying) {
        var cautions = new ArrayList<Caution>();
        addUnlessEmpty(cautions, staying, Caution.StayAway::new);
        if (mode != RestoreMode.SKIP) {
            holders(away, cautions);
            var unlisted = image.instances().stream().filter(this::hasUnknownOrigin);
            addUnlessEmpty(
                    cautions,
                    Stream.concat(unlisted, away.stream().filter(this::isUnreadable)).toList(),
                    keys -> new Caution.Uncertain(List.of(new Doubt.InstanceStates(keys))));
            addUnlessEmpty(
                    cautions,
                    away.stream().filter(this::isRefused).toList(),
                    keys -> new Caution.Refused(keys, Caution.Refusal.NOT_STATEFUL));
            var stopped =
                    away.stream()
                            .filter(AutoStart::isStoppedForNow)
                            .filter(_ -> !rules.startsReturning())
                            .toList();
            addUnlessEmpty(cautions, stopped, Caution.ComeBackStopped::new);
        }
        if (!image.unread().isEmpty()) {
            cautions.add(new Caution.StaleImage());
        }
        return cautions;
    }

    private static void addUnlessEmpty(
            List<Caution> cautions,
            List<Instance> instances,
            Function<List<InstanceKey>, Caution> caution) {
        if (!instances.isEmpty()) {
            cautions.add(caution.apply(instances.stream().map(InstanceKey::of).toList()));
        }
    }

    private void holders(List<Instance> away, List<Caution> cautions) {
        away.stream()
                .filter(one -> isOffline(one.location()))
                .collect(
                        Collectors.groupingBy(
                                Instance::location,
                                LinkedHashMap::new,
                                Collectors.mapping(InstanceKey::of, Collectors.toList())))
                .forEach((holder, instances) ->
                        cautions.add(new Caution.HolderOffline(instances, holder)));
    }

    /// Servers list the instances of an offline member without their settings, and still try to
    /// bring back those that were evacuated from here.
    private boolean hasUnknownOrigin(Instance instance) {
        return instance.statusCode() == StatusCode.ERROR
                && instance.config().isEmpty()
                && !instance.location().equals(member);
    }

    /// The instances of a member that has just died are in error before it counts as offline.
    private boolean isUnreadable(Instance instance) {
        return instance.statusCode() == StatusCode.ERROR && !isOffline(instance.location());
    }

    private boolean isRefused(Instance instance) {
        var action = new ActionRule(image).decide(instance, EvacuationMode.AUTOMATIC).action();
        return action == EvacuationAction.LIVE_MIGRATE
                && instance.isVirtualMachine()
                && EvacuationCautions.RefusedActions.isCertain(image, instance, action);
    }

    private boolean isOffline(String name) {
        return image.member(name).filter(MemberImage::isSilent).isPresent();
    }

    /// Returns the server's step. Its commands end with the moves that the stock client's restore
    /// would not make.
    private PlanStep step(List<PlannedMove> moves) {
        var commands = new StockCommands(image.server().product(), remote);
        var lines = new ArrayList<>(List.of(commands.restore(member, mode)));
        moves.stream()
                .filter(move ->
                        image.instance(move.instances().getFirst())
                                .filter(Origins::isKnownToServer)
                                .isEmpty())
                .forEach(move -> lines.addAll(move.commands(commands)));
        return new PlanStep(new PlanStep.Sentence.Restore(member, mode), String.join("\n", lines));
    }
}
