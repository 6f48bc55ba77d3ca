package dev.pileus.model.members.maintenance;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [MaintenanceResult] of an evacuation or restore that was not seen to complete, and so
/// is not read back.
final class MaintenanceCheck {
    private final MaintenanceForecast forecast;

    private final Map<String, MemberStatus> members;
    private final Map<InstanceKey, Instance> instances;

    MaintenanceCheck(
            MaintenanceForecast forecast, List<ClusterMember> members, List<Instance> instances) {
        this.forecast = forecast;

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

    MaintenanceResult result(Ending ending) {
        var planned = InstanceGoal.of(forecast).stream().map(this::result).toList();
        var results = Stream.concat(planned.stream(), unplanned(ending)).toList();
        return new MaintenanceResult(forecast, seen(ending, results), results);
    }

    /// Returns the instances that still run on an evacuated member although the plan had no goal
    /// for them, e.g. because they were created after it was made.
    private Stream<InstanceResult> unplanned(Ending ending) {
        if (!(forecast instanceof EvacuationForecast) || !(ending instanceof Ending.Done)) {
            return Stream.empty();
        }
        return InstanceGoal.unplanned(forecast, instances.values()).stream()
                .map(one -> new InstanceResult(one, Verdict.NOT_MOVED, forecast.member(), true));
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
                switch (forecast) {
                    case EvacuationForecast _ -> MemberStatus.EVACUATED;
                    case RestoreForecast _ -> MemberStatus.ONLINE;
                };
        return members.get(forecast.member()) == wanted;
    }

    private InstanceResult result(InstanceGoal goal) {
        var instance = instances.get(goal.key());
        if (instance == null) {
            return InstanceResult.gone(goal.key());
        }
        boolean evacuated = members.get(instance.location()) == MemberStatus.EVACUATED;
        return goal.compare(instance, memberIsAsWanted(), evacuated);
    }
}
