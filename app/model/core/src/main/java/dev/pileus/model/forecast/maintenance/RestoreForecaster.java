package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.AutoStart;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.Origins;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes a [RestoreForecast].
record RestoreForecaster(
        ClusterImage image, String member, RestoreMode mode, String remote, ServerRules rules) {
    RestoreForecast forecast() {
        var away = Origins.away(image, member);
        boolean skips = mode == RestoreMode.SKIP;
        var starts = new StartForecast(image);
        var starting = skips ? List.<Instance>of() : starting();
        starting.forEach(one -> starts.add(one, List.of(member), ArrivalMode.STARTED));
        var returning =
                skips
                        ? List.<ReturnForecast>of()
                        : away.stream().map(one -> returning(one, starts)).toList();
        var risks = new ArrayList<>(ReplicaStops.ofRestore(image, member, returning));
        risks.addAll(starts.risks());
        return new RestoreForecast(
                member,
                mode,
                returning,
                starting.stream().map(InstanceKey::of).toList(),
                counts(returning),
                cautions(away),
                List.of(step()),
                new Obstacles(image, member, rules).toRestore(mode, away),
                risks);
    }

    private static List<Instance> inServerOrder(Stream<Instance> instances) {
        return ProjectOrders.of(instances.toList()).getFirst();
    }

    /// Predicts an instance's return from its own evacuation action, since servers do not remember
    /// the mode of the evacuation.
    private ReturnForecast returning(Instance instance, StartForecast starts) {
        boolean up = instance.isUp();
        var rule = new ActionRule(image);
        var action = rule.decide(instance, EvacuationMode.AUTOMATIC).action();
        var running =
                action == EvacuationAction.LIVE_MIGRATE ? UserImpact.STAYS_UP : UserImpact.RESTARTS;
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

    private List<Caution> cautions(List<Instance> away) {
        var cautions = new ArrayList<Caution>();
        if (mode == RestoreMode.SKIP) {
            addUnlessEmpty(cautions, away, Caution.StayAway::new);
        } else {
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

    private PlanStep step() {
        return new PlanStep(
                new PlanStep.Sentence.Restore(member, mode),
                new StockCommands(image.server().product(), remote).restore(member, mode));
    }
}
