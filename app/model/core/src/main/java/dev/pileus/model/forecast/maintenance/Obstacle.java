package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RestoreMode;
import java.util.List;

/// Why a plan cannot run.
public sealed interface Obstacle {
    record NotClustered() implements Obstacle {}

    record UnknownMember(String member) implements Obstacle {}

    /// The console has no connection.
    record Disconnected(Trouble trouble) implements Obstacle {}

    /// The member is offline, but has to execute the request itself.
    record MemberOffline(String member) implements Obstacle {}

    /// The member has been upgraded, and serves no requests until the other members are upgraded
    /// too.
    record Upgrading(String member) implements Obstacle {}

    /// The console's access is limited to some projects, so it may not change members.
    record Restricted() implements Obstacle {}

    /// The plan depends on facts that are not known at the moment.
    record Unknown(List<Doubt> doubts) implements Obstacle {
        public Unknown {
            doubts = List.copyOf(doubts);
        }
    }

    /// The member's status is Evacuating or Restoring, but that operation was lost when the
    /// member's daemon stopped. Servers then accept only a restore after the interrupted
    /// evacuation, and only an evacuation after the interrupted restore.
    record Interrupted(String member, MemberStatus status) implements Obstacle {}

    /// The last member of a cluster cannot be removed.
    record LastMember(String member) implements Obstacle {}

    record AlreadyEvacuated(String member) implements Obstacle {}

    /// The member cannot be restored, because it is not evacuated.
    record NotEvacuated(String member) implements Obstacle {}

    /// The member is being evacuated or restored right now.
    record Underway(String member) implements Obstacle {}

    /// A console is moving an instance from or to the member, or has died on another computer.
    record MoveUnderway(InstanceKey instance, String owner) implements Obstacle {}

    /// Another member is being evacuated, and this server allows only one evacuation at a time.
    record AnotherEvacuation(String member) implements Obstacle {}

    record EvacuationModeNotOffered(EvacuationMode mode) implements Obstacle {}

    record RestoreModeNotOffered(RestoreMode mode) implements Obstacle {}

    /// The only member of a cluster can only stop its instances.
    record SingleMemberCannotMove(EvacuationMode mode) implements Obstacle {}

    /// The database has lost its quorum, so nothing can be changed.
    record QuorumLost(Quorum quorum) implements Obstacle {}

    /// The database cannot spare the voter: its removal would stop the database, or this server
    /// refuses to evacuate it.
    record VoterNeeded(Quorum quorum) implements Obstacle {}

    /// These instances would crash this server's daemon: they have a disk with a host path, and no
    /// `cluster.evacuate` value that makes the server skip the device check.
    record DaemonWouldCrash(List<InstanceKey> instances) implements Obstacle {
        public DaemonWouldCrash {
            instances = List.copyOf(instances);
        }
    }
}
