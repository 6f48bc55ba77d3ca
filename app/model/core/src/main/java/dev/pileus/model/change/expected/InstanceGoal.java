package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import java.util.Collection;
import java.util.Comparator;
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
public record InstanceGoal(
        InstanceKey key, String from, Set<String> to, boolean upBefore, Power power) {
    public InstanceGoal {
        to = Set.copyOf(to);
    }

    public enum Power {
        UP,
        DOWN,
        ANY;

        public static Power of(boolean up) {
            return up ? UP : DOWN;
        }

        private boolean isMetBy(Instance instance) {
            return this == ANY || this == of(instance.isUp());
        }
    }

    /// Returns the instances that run on a plan's member without a goal, e.g. because they were
    /// created after the plan was made.
    public static List<InstanceKey> unplanned(
            MaintenanceForecast forecast, Collection<Instance> instances) {
        var known = predicted(forecast).stream().map(InstanceGoal::key).collect(Collectors.toSet());
        return instances.stream()
                .filter(one -> one.location().equals(forecast.member()) && one.isUp())
                .sorted(Comparator.comparing(Instance::name))
                .map(InstanceKey::of)
                .filter(one -> !known.contains(one))
                .toList();
    }

    /// Compares an instance with this goal.
    ///
    /// @param completed whether the operation has reached its end
    /// @param evacuated whether the instance's member is evacuated, so that a restore starts an
    ///   instance that was planned to stop
    public InstanceResult compare(Instance instance, boolean completed, boolean evacuated) {
        return new InstanceResult(
                key, verdict(instance, completed, evacuated), instance.location(), instance.isUp());
    }

    private Verdict verdict(Instance instance, boolean completed, boolean evacuated) {
        var here = instance.location().equals(from);
        if (!instance.isUp() && (power == Power.UP || (upBefore && !evacuated))) {
            return Verdict.LEFT_STOPPED;
        }
        if (here && to.isEmpty() && instance.isUp()) {
            return Verdict.NOT_MOVED; // its target was unpredictable, but it had to leave or stop
        }
        if (isMetBy(instance)) {
            return changesSomething() || completed ? Verdict.AS_PLANNED : Verdict.NOT_MOVED;
        }
        if (here) {
            return Verdict.NOT_MOVED;
        }
        return isRightPlace(instance.location()) ? Verdict.STILL_RUNS : Verdict.ELSEWHERE;
    }

    /// Returns the expected location and power state of each instance after an evacuation or
    /// restore, in the order in which the server handles them. Omits instances that the plan
    /// deletes.
    public static List<InstanceGoal> of(MaintenanceForecast forecast) {

        var atRisk =
                forecast.failures().stream()
                        .flatMap(risk -> risk.instances().stream())
                        .collect(Collectors.toSet());
        // A failed start is no success, even if it was predicted.
        return predicted(forecast).stream()
                .map(one ->
                        one.upBefore && atRisk.contains(one.key)
                                ? new InstanceGoal(one.key, one.from, one.to, true, Power.UP)
                                : one)
                .toList();
    }

    /// Returns the goals as predicted, in which a start that is at risk may fail.
    public static List<InstanceGoal> predicted(MaintenanceForecast forecast) {
        var member = forecast.member();
        return switch (forecast) {
            case EvacuationForecast evacuation ->
                    evacuation.instances().stream()
                            .filter(one -> one.meanwhile() != UserImpact.DELETED)
                            .map(one -> of(one, member))
                            .toList();
            case RestoreForecast restore ->
                    Stream.concat(
                                    restore.starting().stream().map(one -> of(one, member)),
                                    restore.returning().stream().map(one -> of(one, member)))
                            .toList();
        };
    }

    private static InstanceGoal of(InstanceKey starting, String member) {
        return new InstanceGoal(starting, member, Set.of(member), false, Power.UP);
    }

    private static InstanceGoal of(ReturnForecast one, String member) {
        return new InstanceGoal(
                one.key(), one.from(), Set.of(member), one.running(), power(one.meanwhile()));
    }

    private static InstanceGoal of(InstanceForecast one, String member) {
        return new InstanceGoal(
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

    public boolean isMetBy(Instance instance) {
        return isRightPlace(instance.location()) && power.isMetBy(instance);
    }

    public boolean isRightPlace(String member) {
        return to.isEmpty() || to.contains(member);
    }

    /// Returns whether the evacuation or restore is expected to move this instance, or may change
    /// its power state.
    public boolean changesSomething() {
        return !isRightPlace(from) || power == Power.ANY || Power.of(upBefore) != power;
    }
}
