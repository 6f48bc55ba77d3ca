package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination.Obstacle;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Answer;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Ground;
import java.util.List;

/// Whether a member's host can be rebooted safely. The inspector shows it as a status indicator.
///
/// @param grounds the reasons against a reboot, and its side effects
/// @param quorum the effect on the database quorum if the member goes down
public record SafeToReboot(Answer answer, List<Ground> grounds, QuorumForecast quorum) {
    public SafeToReboot {
        grounds = List.copyOf(grounds);
    }

    /// When the host can be rebooted.
    public enum Answer {
        NOW,
        AFTER_EVACUATION,
        /// The host can be rebooted after the operations that are running on the member have
        /// finished.
        WAIT,
        NO,
        /// Whether a reboot is safe cannot be determined; a [Ground.Uncertain] says why, if the
        /// reason is known.
        UNKNOWN
    }

    /// A reason against a reboot, or a side effect of it.
    public sealed interface Ground {
        record RunningInstances(int count) implements Ground {}

        /// An operation is running on the member.
        ///
        /// @param description the server's description, e.g. `Migrating instance`
        record RunningOperation(String description) implements Ground {}

        /// The member is being evacuated or restored.
        record Underway() implements Ground {}

        /// These instances stay on the member and are stopped by the evacuation.
        record StoppedMeanwhile(List<InstanceKey> instances) implements Ground {
            public StoppedMeanwhile {
                instances = List.copyOf(instances);
            }
        }

        /// These instances are ephemeral, and the evacuation deletes them.
        record Deleted(List<InstanceKey> instances) implements Ground {
            public Deleted {
                instances = List.copyOf(instances);
            }
        }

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

    /// Assesses a reboot of the named member. The answer is `NO` if it is silent or not a member.
    public static SafeToReboot of(ClusterImage image, String member) {
        return verdict(image, member).released();
    }

    /// Returns the verdict with the answer of each service.
    public static MemberVerdict verdict(ClusterImage image, String member) {
        return ReleasedForecasts.encode(RebootReader.read(image, member));
    }
}
