package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.move.MoveMark;
import java.util.List;

/// A reason against a reboot, or a side effect of it.
public sealed interface Ground {
    record RunningInstances(int count) implements Ground {}

    /// An operation is running on the member.
    ///
    /// @param description the server's description, e.g. `Migrating instance`
    record RunningOperation(String description) implements Ground {}

    /// The member is being evacuated or restored.
    record Underway() implements Ground {}

    /// A console is moving an instance from or to the member, in many operations of the server.
    record Moving(MoveMark mark) implements Ground {}

    /// A console has recorded a job that changes the member, or moves instances to or from it.
    record Claimed(WorkRecord work) implements Ground {}

    /// The member has running instances, and obstacles prevent its evacuation.
    record CannotBeEvacuated(List<Obstacle> obstacles) implements Ground {
        public CannotBeEvacuated {
            obstacles = List.copyOf(obstacles);
        }
    }

    /// An evacuation would fail for these instances, or leave them running on the member.
    record EvacuationFails(List<InstanceKey> instances) implements Ground {
        public EvacuationFails {
            instances = List.copyOf(instances);
        }
    }

    record QuorumWouldBeLost() implements Ground {}

    /// The database keeps its quorum during the reboot, but tolerates no further failure.
    record NoVoterToSpare() implements Ground {}

    record QuorumUnknown() implements Ground {}

    /// The cluster data needed to assess the reboot is missing or contradictory.
    record Uncertain(List<Doubt> doubts) implements Ground {
        public Uncertain {
            doubts = List.copyOf(doubts);
        }
    }

    /// The member is the database leader, and transfers the leadership on a clean shutdown.
    record LeadershipMoves() implements Ground {}

    record MemberOffline() implements Ground {}

    /// The cluster has no other member, so it is unavailable during the reboot.
    record OnlyMember() implements Ground {}
}
