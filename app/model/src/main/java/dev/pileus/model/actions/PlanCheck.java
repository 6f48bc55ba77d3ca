package dev.pileus.model.actions;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.actions.PlanResult.Ending;
import dev.pileus.model.actions.PlanResult.InstanceResult;
import dev.pileus.model.actions.PlanResult.InstanceResult.Verdict;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.plan.RestorePlan;
import dev.pileus.model.store.InstanceKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares an evacuation or restore plan with the state of the members and instances after its
/// run.
final class PlanCheck {
    private final Plan plan;
    private final Map<String, MemberStatus> members;
    private final Map<InstanceKey, Instance> instances;

    PlanCheck(Plan plan, List<ClusterMember> members, List<Instance> instances) {
        this.plan = plan;
        this.members =
                members.stream()
                        .collect(
                                Collectors.toMap(
                                        ClusterMember::serverName, ClusterMember::condition));
        this.instances =
                instances.stream()
                        .collect(
                                Collectors.toMap(
                                        InstanceKey::of, Function.identity(), (one, _) -> one));
    }

    PlanResult result(Ending ending) {
        var planned = Goal.of(plan).stream().map(this::result).toList();
        var results = Stream.concat(planned.stream(), unplanned(ending, planned)).toList();
        return new PlanResult(plan, seen(ending, results), results);
    }

    /// Returns the instances that still run on an evacuated member although the plan had no goal
    /// for them, e.g. because they were created after it was made.
    private Stream<InstanceResult> unplanned(Ending ending, List<InstanceResult> planned) {
        if (!(plan instanceof EvacuationPlan) || !(ending instanceof Ending.Done)) {
            return Stream.empty();
        }
        var known = planned.stream().map(InstanceResult::instance).collect(Collectors.toSet());
        return instances.values().stream()
                .filter(one -> one.location().equals(plan.member()) && one.isUp())
                .filter(one -> !known.contains(InstanceKey.of(one)))
                .sorted(Comparator.comparing(Instance::name))
                .map(one ->
                        new InstanceResult(
                                InstanceKey.of(one), Verdict.NOT_MOVED, one.location(), true));
    }

    /// Counts an evacuation or restore as done even if its operation was not seen to start or end,
    /// provided that the member has the expected status and no instance needs further action.
    private Ending seen(Ending ending, List<InstanceResult> results) {
        boolean unsure = ending instanceof Ending.Unseen || ending instanceof Ending.NotBegun;
        boolean allDone = memberIsAsWanted() && results.stream().noneMatch(InstanceResult::isOpen);
        return unsure && allDone ? new Ending.Done() : ending;
    }

    private boolean memberIsAsWanted() {
        var wanted =
                switch (plan) {
                    case EvacuationPlan _ -> MemberStatus.EVACUATED;
                    case RestorePlan _ -> MemberStatus.ONLINE;
                };
        return members.get(plan.member()) == wanted;
    }

    private InstanceResult result(Goal goal) {
        return Optional.ofNullable(instances.get(goal.key()))
                .map(instance -> result(goal, instance))
                .orElseGet(() -> new InstanceResult(goal.key(), Verdict.GONE, "", false));
    }

    private InstanceResult result(Goal goal, Instance instance) {
        return new InstanceResult(
                goal.key(), verdict(goal, instance), instance.location(), instance.isUp());
    }

    private Verdict verdict(Goal goal, Instance instance) {
        var here = instance.location().equals(goal.from());
        if (!instance.isUp() && needsManualStart(goal, instance)) {
            return Verdict.LEFT_STOPPED;
        }
        if (here && goal.to().isEmpty() && instance.isUp()) {
            return Verdict.NOT_MOVED; // its target was unpredictable, but it had to leave or stop
        }
        if (goal.isMetBy(instance)) {
            return goal.changesSomething() || memberIsAsWanted()
                    ? Verdict.AS_PLANNED
                    : Verdict.NOT_MOVED;
        }
        if (here) {
            return Verdict.NOT_MOVED;
        }
        return goal.isRightPlace(instance.location()) ? Verdict.STILL_RUNS : Verdict.ELSEWHERE;
    }

    /// Returns whether a stopped instance needs a manual start. One that was planned to stop on an
    /// evacuated member does not, because the restore starts it.
    private boolean needsManualStart(Goal goal, Instance stopped) {
        return goal.power() == Goal.Power.UP
                || (goal.upBefore() && members.get(stopped.location()) != MemberStatus.EVACUATED);
    }
}
