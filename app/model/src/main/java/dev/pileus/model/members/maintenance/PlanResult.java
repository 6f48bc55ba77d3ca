package dev.pileus.model.members.maintenance;

import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.client.Failure;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;

/// The result of running a plan: how the run ended, and the outcome for each instance.
///
/// @param instances in the plan's order; empty when they could not be read afterwards
public record PlanResult(MaintenanceForecast forecast, Ending ending, List<InstanceResult> instances) {
    public PlanResult {
        instances = List.copyOf(instances);
    }

    public boolean isDone() {
        return ending instanceof Ending.Done;
    }

    /// Returns whether the plan has succeeded and every instance was seen to be as planned.
    public boolean isAsPlanned() {
        return isDone()
                && isChecked()
                && instances.stream()
                        .allMatch(one -> one.verdict() == InstanceResult.Verdict.AS_PLANNED);
    }

    /// Returns whether the instances were compared with the plan after the run; false if they could
    /// not be read.
    public boolean isChecked() {
        return !instances.isEmpty() || InstanceGoal.predicted(forecast).isEmpty();
    }

    /// Returns the instances that must be started manually.
    public List<InstanceResult> leftStopped() {
        return instances.stream()
                .filter(one -> one.verdict() == InstanceResult.Verdict.LEFT_STOPPED)
                .toList();
    }

    /// Returns the number of instances that were handled, on the planned member or on another.
    public long handled() {
        return instances.stream()
                .filter(one -> one.verdict() != InstanceResult.Verdict.GONE)
                .filter(one -> !one.isOpen())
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

        /// The request was not delivered or was refused. No operation was started, unless the
        /// thread was interrupted during the request.
        record NotBegun(String request, String endpoint, Failure failure) implements Ending {}

        /// The member being evacuated or restored went offline during the operation.
        record MemberLost(String request) implements Ending {}

        /// The end of the operation was not observed: the connection was lost, or the wait was
        /// given up.
        record Unseen(String request) implements Ending {}
    }

    /// The state of one instance after the run.
    ///
    /// @param location the instance's member; empty if the instance no longer exists
    /// @param running whether the instance is running or frozen
    public record InstanceResult(
            InstanceKey instance, Verdict verdict, String location, boolean running) {
        /// How the state of an instance compares with the plan.
        public enum Verdict {
            AS_PLANNED,
            /// The instance was moved, but to a different member than predicted.
            ELSEWHERE,
            /// The instance is still on its original member and was not handled.
            NOT_MOVED,
            /// The instance is stopped and needs a manual start: it was planned to run, or it ran
            /// before and no restore will start it.
            LEFT_STOPPED,
            /// The instance is on its planned member, but runs although it was planned to be
            /// stopped.
            STILL_RUNS,
            /// There is no such instance any more.
            GONE
        }

        /// Returns whether the instance needs further action: it was not moved, or was left
        /// stopped.
        public boolean isOpen() {
            return verdict == Verdict.NOT_MOVED || verdict == Verdict.LEFT_STOPPED;
        }
    }
}
