package dev.pileus.model.members.maintenance;

import dev.pileus.client.Failure;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The result of an evacuation or restore: how the run ended, and the outcome for each instance.
///
/// @param instances in the plan's order; empty when they could not be read afterwards
/// @param downtimes of the instances that the console has restarted
public record MaintenanceResult(
        MaintenanceForecast forecast,
        Ending ending,
        List<InstanceResult> instances,
        Map<InstanceKey, Duration> downtimes) {
    public MaintenanceResult {
        instances = List.copyOf(instances);
        downtimes = Map.copyOf(downtimes);
    }

    public MaintenanceResult(
            MaintenanceForecast forecast, Ending ending, List<InstanceResult> instances) {
        this(forecast, ending, instances, Map.of());
    }

    MaintenanceResult withDowntimes(Map<InstanceKey, Duration> measured) {
        return new MaintenanceResult(forecast, ending, instances, measured);
    }

    public boolean isDone() {
        return ending instanceof Ending.Done;
    }

    /// Returns whether the plan has succeeded and every instance was seen to be as planned.
    public boolean isAsPlanned() {
        return isDone()
                && isChecked()
                && instances.stream()
                        .allMatch(instance ->
                                instance.verdict() == InstanceResult.Verdict.AS_PLANNED);
    }

    /// Returns whether the instances were compared with the plan after the run; false if they could
    /// not be read.
    public boolean isChecked() {
        return !instances.isEmpty() || InstanceGoal.predicted(forecast).isEmpty();
    }

    /// Returns this result with the instances as the read-back has last found them.
    public MaintenanceResult with(Map<InstanceKey, InstanceResult> found) {
        var goals = InstanceGoal.predicted(forecast).stream().map(InstanceGoal::key);
        return new MaintenanceResult(
                forecast,
                ending,
                goals.filter(found::containsKey).map(found::get).toList(),
                downtimes);
    }

    /// Returns the instances that must be started manually.
    public List<InstanceResult> leftStopped() {
        return instances.stream()
                .filter(instance -> instance.verdict() == InstanceResult.Verdict.LEFT_STOPPED)
                .toList();
    }

    /// Returns the number of instances that were handled, on the planned member or on another.
    public long handled() {
        return instances.stream()
                .filter(instance -> instance.verdict() != InstanceResult.Verdict.GONE)
                .filter(instance -> !instance.isOpen())
                .count();
    }

    /// How the server-side operation of an evacuation or restore ended.
    public sealed interface Ending {
        record Done() implements Ending {}

        /// The server accepted the request, but the operation failed.
        ///
        /// @param request the request that started the operation, e.g. `POST
        ///   /1.0/cluster/members/m3/state`
        /// @param words the server's error message
        record Failed(String request, String words) implements Ending {}

        /// One of the console's own moves or shutdowns has failed or was cancelled.
        record MoveFailed(Phrase words) implements Ending {}

        /// The request was not delivered or was refused. No operation was started, unless the
        /// thread was interrupted during the request.
        record NotBegun(String request, String endpoint, Failure failure) implements Ending {}

        /// The member being evacuated or restored went offline during the operation.
        record MemberLost(String request) implements Ending {}

        /// The end of the operation was not observed: the connection was lost, or the wait was
        /// given up.
        record Unseen(String request) implements Ending {}
    }
}
