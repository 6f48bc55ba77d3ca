package dev.pileus.model.instances.move;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import java.util.Optional;

/// Chooses how one instance moves: stopped, live, with a restart or as a rescue.
final class MoveManners {
    private static final String STATEFUL = "migration.stateful";

    private MoveManners() {}

    static Move choose(Instance instance, String target) {
        var disk =
                Optional.ofNullable(instance.state()).map(InstanceState::disk).stream()
                        .flatMap(disks -> disks.values().stream())
                        .mapToLong(InstanceState.Disk::usage)
                        .filter(usage -> usage > 0)
                        .sum();
        return new Move(
                new InstanceKey(instance.project(), instance.name()),
                instance.location(),
                target,
                manner(instance),
                disk,
                ShutdownLimit.beforeForce(instance),
                MoveRisks.NONE);
    }

    /// Returns the move of an instance; a rescue if its member is unreachable and the instance can
    /// be recovered without it.
    static Move choose(ClusterImage image, Instance instance, String target) {
        if (image.member(instance.location()).filter(MemberImage::isSilent).isEmpty()
                || !new InstancePrediction(image).canBeRescued(instance)) {
            return ordinary(image, instance, target);
        }
        // Starts a rescued instance only if it was running and uses no disks or devices local
        // to its old member. If it used any, it would fail to start, or start without its data.
        boolean ran =
                instance.volatileKey(Instance.LAST_POWER).equals("RUNNING")
                        && !new InstancePrediction(image).hasLocalDevices(instance);
        return new Move(
                InstanceKey.of(instance),
                instance.location(),
                target,
                ran ? Manner.RESCUED_AND_STARTED : Manner.RESCUED,
                0,
                ShutdownLimit.beforeForce(instance),
                MoveRisks.NONE);
    }

    /// Returns the move from a member that answers; with a restart if the server would refuse the
    /// live migration.
    private static Move ordinary(ClusterImage image, Instance instance, String target) {
        var move = choose(instance, target);
        return image.capabilities().instances().needsRestartToMigrateLive(instance)
                ? new Move(
                        move.instance(),
                        move.from(),
                        target,
                        Manner.RESTARTS,
                        move.disk(),
                        move.shutdown(),
                        move.warned())
                : move;
    }

    /// Returns the reverse move; empty if the instance is no longer on the target, or if the source
    /// member has left the cluster.
    static Optional<Move> back(ClusterImage image, Move move) {
        return image.instance(move.instance())
                .filter(now -> now.location().equals(move.target()))
                .filter(_ -> image.member(move.from()).isPresent())
                .map(now -> ordinary(image, now, move.from()));
    }

    private static Manner manner(Instance instance) {
        if (!instance.isUp()) {
            return Manner.STOPPED;
        }
        return instance.isVirtualMachine() && Flags.isOn(instance.setting(STATEFUL))
                ? Manner.LIVE
                : Manner.RESTARTS;
    }
}
