package dev.pileus.model.actions;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.forecast.start.StartRisk;
import dev.pileus.model.plan.Destination;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.InstanceForecast;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.plan.RestorePlan;
import dev.pileus.model.plan.RestorePlan.ReturnForecast;
import dev.pileus.model.plan.UserImpact;
import dev.pileus.model.store.InstanceKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The expected location and power state of one instance after a plan has run.
///
/// @param from the instance's member before the run
/// @param to the acceptable members afterwards; empty if any member is acceptable
/// @param upBefore whether the instance was up just before the run
/// @param power the expected power state afterwards
record Goal(InstanceKey key, String from, Set<String> to, boolean upBefore, Power power) {
    Goal {
        to = Set.copyOf(to);
    }

    enum Power {
        UP,
        DOWN,
        ANY;

        static Power of(boolean up) {
            return up ? UP : DOWN;
        }

        private boolean isMetBy(Instance instance) {
            return this == ANY || this == of(instance.isUp());
        }
    }

    /// Returns the expected location and power state of each instance after an evacuation or
    /// restore, in the order in which the server handles them. Omits instances that the plan
    /// deletes.
    static List<Goal> of(Plan plan) {
        var atRisk =
                StartRisk.in(plan).stream()
                        .flatMap(risk -> risk.instances().stream())
                        .collect(Collectors.toSet());
        // A failed start is no success, even if it was predicted.
        return predicted(plan).stream()
                .map(one ->
                        one.upBefore && atRisk.contains(one.key)
                                ? new Goal(one.key, one.from, one.to, true, Power.UP)
                                : one)
                .toList();
    }

    private static List<Goal> predicted(Plan plan) {
        var member = plan.member();
        return switch (plan) {
            case EvacuationPlan evacuation ->
                    evacuation.instances().stream()
                            .filter(one -> one.meanwhile() != UserImpact.DELETED)
                            .map(one -> of(one, member))
                            .toList();
            case RestorePlan restore ->
                    Stream.concat(
                                    restore.starting().stream().map(one -> of(one, member)),
                                    restore.returning().stream().map(one -> of(one, member)))
                            .toList();
        };
    }

    private static Goal of(InstanceKey starting, String member) {
        return new Goal(starting, member, Set.of(member), false, Power.UP);
    }

    private static Goal of(ReturnForecast one, String member) {
        return new Goal(
                one.key(), one.from(), Set.of(member), one.running(), power(one.meanwhile()));
    }

    private static Goal of(InstanceForecast one, String member) {
        return new Goal(
                one.key(),
                member,
                members(one.destination(), member),
                one.running(),
                power(one.meanwhile()));
    }

    private static Set<String> members(Destination destination, String member) {
        return switch (destination) {
            case Destination.MovesTo(var target) -> Set.of(target);
            case Destination.OneOf(var targets) -> Set.copyOf(targets);
            case Destination.StaysHere(),
                    Destination.NoMemberFits _,
                    Destination.NotReached(),
                    Destination.ScriptletFails() ->
                    Set.of(member);
            case Destination.Deleted(), Destination.NotPredictable _, Destination.Probably _ ->
                    Set.of();
        };
    }

    private static Power power(UserImpact meanwhile) {
        return switch (meanwhile) {
            case STAYS_UP, RESTARTS, STARTS_THERE, LEFT_RUNNING -> Power.UP;
            case STOPPED_UNTIL_RESTORE, STOPPED_BY_FAILURE, WAS_STOPPED -> Power.DOWN;
            case DELETED, NOT_PREDICTABLE -> Power.ANY;
        };
    }

    boolean isMetBy(Instance instance) {
        return isRightPlace(instance.location()) && power.isMetBy(instance);
    }

    boolean isRightPlace(String member) {
        return to.isEmpty() || to.contains(member);
    }

    /// Returns whether the evacuation or restore is expected to move this instance, or may change
    /// its power state.
    boolean changesSomething() {
        return !isRightPlace(from) || power == Power.ANY || Power.of(upBefore) != power;
    }
}
