package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.ServerRules.NoTargetRule;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.Uncertainty;
import java.util.List;
import java.util.Optional;

/// A warning to show before the user confirms a plan.
public sealed interface Caution {
    /// Instances that should migrate but have no eligible target member.
    ///
    /// @param rule how this server handles such instances
    /// @param stoppedByFailure instances that end up stopped on the member and must be started
    ///   manually, under [NoTargetRule#FAILS]
    record NoTarget(
            List<InstanceKey> instances, NoTargetRule rule, List<InstanceKey> stoppedByFailure)
            implements Caution {
        public NoTarget {
            instances = List.copyOf(instances);
            stoppedByFailure = List.copyOf(stoppedByFailure);
        }
    }

    /// Running instances that are stopped and stay on the member until it is restored.
    record Stops(List<InstanceKey> instances) implements Caution {
        public Stops {
            instances = List.copyOf(instances);
        }
    }

    /// Stopped instances that the server starts on their new member.
    record Starts(List<InstanceKey> instances) implements Caution {
        public Starts {
            instances = List.copyOf(instances);
        }
    }

    /// Running instances that are ephemeral: the server deletes them when they stop.
    record Deleted(List<InstanceKey> instances) implements Caution {
        public Deleted {
            instances = List.copyOf(instances);
        }
    }

    /// Running instances for which the server refuses the action, which aborts the evacuation.
    record Refused(List<InstanceKey> instances, Refusal why) implements Caution {
        public Refused {
            instances = List.copyOf(instances);
        }
    }

    /// Why the server refuses an action.
    enum Refusal {
        /// Live migration of containers needs CRIU, which few hosts have.
        LIVE_CONTAINER,
        /// Live migration and stateful stop need `migration.stateful`.
        NOT_STATEFUL
    }

    /// No other member is online to receive instances.
    record LastOnlineMember() implements Caution {}

    /// The cluster has no other member at all.
    record SingleMember() implements Caution {}

    /// Other members are evacuated, evacuating or restoring: there are fewer targets, and their
    /// instances may be on this member.
    record OthersInMaintenance(List<String> members) implements Caution {
        public OthersInMaintenance {
            members = List.copyOf(members);
        }
    }

    /// Instances that were evacuated to this member from another one. They belong to that origin,
    /// so restoring this member does not bring them back.
    record OriginElsewhere(List<InstanceKey> instances, String origin) implements Caution {
        public OriginElsewhere {
            instances = List.copyOf(instances);
        }
    }

    /// The database has no voter to spare now, or will have none once the member is down.
    record WoundedQuorum(QuorumForecast quorum) implements Caution {}

    /// The target of some instances cannot be predicted.
    record NotPredictable(List<InstanceKey> instances, Destination.Cause cause) implements Caution {
        public NotPredictable {
            instances = List.copyOf(instances);
        }
    }

    /// The placement scriptlet fails for some instances, which fails the evacuation.
    ///
    /// @param result the scriptlet's result for the first instance
    /// @param doubt why it may not fail after all; empty if the failure is certain
    /// @param othersMove whether the server still migrates the remaining instances
    /// @param stoppedByFailure instances that end up stopped on the member and must be started
    ///   manually
    record ScriptletFailure(
            List<InstanceKey> instances,
            ScriptletResult result,
            Optional<Uncertainty> doubt,
            boolean othersMove,
            List<InstanceKey> stoppedByFailure)
            implements Caution {
        public ScriptletFailure {
            instances = List.copyOf(instances);
            stoppedByFailure = List.copyOf(stoppedByFailure);
        }
    }

    /// The placement scriptlet may send these instances to members other than the predicted ones,
    /// or their targets cannot be predicted.
    record ScriptletDoubt(List<InstanceKey> instances, Uncertainty why) implements Caution {
        public ScriptletDoubt {
            instances = List.copyOf(instances);
        }
    }

    /// The forecast may be wrong, because evidence is missing or contradictory.
    record Uncertain(List<Doubt> doubts) implements Caution {
        public Uncertain {
            doubts = List.copyOf(doubts);
        }
    }

    /// Parts of the cluster's state could not be read, so the plan may rest on outdated data.
    record StaleImage() implements Caution {}

    /// Restore: these instances are on an offline member, so they cannot return and the restore
    /// will fail.
    record HolderOffline(List<InstanceKey> instances, String holder) implements Caution {
        public HolderOffline {
            instances = List.copyOf(instances);
        }
    }

    /// Restore: these evacuated instances stay on their current members, with `RestoreMode#SKIP` or
    /// because their local volumes cannot come back.
    record StayAway(List<InstanceKey> instances) implements Caution {
        public StayAway {
            instances = List.copyOf(instances);
        }
    }

    /// Restore: these instances were stopped by the evacuation of their current member, and return
    /// stopped.
    record ComeBackStopped(List<InstanceKey> instances) implements Caution {
        public ComeBackStopped {
            instances = List.copyOf(instances);
        }
    }
}
