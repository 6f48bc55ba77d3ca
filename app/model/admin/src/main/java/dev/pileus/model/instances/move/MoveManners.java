package dev.pileus.model.instances.move;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.move.MoveRules;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses how the instances of one plan move: stopped, live, with a restart or as a rescue. Those
/// that share a local volume with one of them move too.
final class MoveManners {
    private final ClusterImage image;
    private final InstancePrediction prediction;
    private final MoveRules rules;
    private final Map<InstanceKey, Move> moves = new LinkedHashMap<>();

    MoveManners(ClusterImage image) {
        this.image = image;
        prediction = new InstancePrediction(image);
        rules = new MoveRules(image, MoveRules.Occasion.MOVE, EvacuationMode.AUTOMATIC);
    }

    /// Returns the moves of those instances that are not on the target yet.
    List<Move> to(String target, List<InstanceKey> instances) {
        instances.stream()
                .flatMap(key -> image.instance(key).stream())
                .filter(instance -> !instance.location().equals(target))
                .forEach(instance -> add(instance, target));
        return List.copyOf(moves.values());
    }

    /// Returns the reverse moves, except for an instance that is no longer on its target, or whose
    /// source has left the cluster.
    List<Move> back(List<Move> undone) {
        for (var move : undone) {
            image.instance(move.instance())
                    .filter(now -> now.location().equals(move.target()))
                    .filter(_ -> image.member(move.from()).isPresent())
                    .ifPresent(now -> addOrdinary(now, move.from()));
        }
        return List.copyOf(moves.values());
    }

    private void add(Instance instance, String target) {
        if (!prediction.canBeRescued(instance)) {
            addOrdinary(instance, target);
            return;
        }
        // Starts a rescued instance only if it was running and uses no disks or devices local
        // to its old member. If it used any, it would fail to start, or start without its data.
        boolean ran =
                instance.volatileKey(Instance.LAST_POWER).equals("RUNNING")
                        && !prediction.hasLocalDevices(instance);
        var key = InstanceKey.of(instance);
        var manner = ran ? Manner.RESCUED_AND_STARTED : Manner.RESCUED;
        moves.put(
                key,
                new Move(
                        key,
                        instance.location(),
                        target,
                        manner,
                        0,
                        Optional.empty(),
                        MoveRisks.NONE));
    }

    private void addOrdinary(Instance instance, String target) {
        if (moves.containsKey(InstanceKey.of(instance))) {
            return;
        }
        var group = group(instance, target);
        var planned = rules.plan(group, target, this::migratesLive, _ -> false);
        for (var moving : group.instances()) {
            var key = InstanceKey.of(moving);
            var manner = manner(planned.part(key).orElseThrow());
            moves.put(
                    key,
                    new Move(
                            key,
                            moving.location(),
                            target,
                            manner,
                            disk(moving),
                            Optional.of(planned),
                            MoveRisks.NONE));
        }
    }

    /// Leaves the volumes behind if the target has its own, and the instance is meant to use those:
    /// it has left them there, or is set to migrate in spite of them.
    private VolumeGroup group(Instance instance, String target) {
        var group = VolumeGroup.of(image, instance);
        boolean returns = Origins.isKnownToServer(instance) && Origins.of(instance).equals(target);
        return group.takenOn(target, image.definitions()).isPresent()
                        && (returns || rules.isToldToMigrate(instance))
                ? VolumeGroup.alone(instance)
                : group;
    }

    private boolean migratesLive(Instance instance) {
        return instance.isVirtualMachine()
                && Flags.isOn(instance.setting(ActionRule.STATEFUL_MIGRATION))
                && !image.capabilities().instances().needsRestartToMigrateLive(instance);
    }

    private static Manner manner(PlannedMove.Part part) {
        if (!part.up()) {
            return Manner.STOPPED;
        }
        return part.restarts() ? Manner.RESTARTS : Manner.LIVE;
    }

    private static long disk(Instance instance) {
        return Optional.ofNullable(instance.state()).map(InstanceState::disk).stream()
                .flatMap(disks -> disks.values().stream())
                .mapToLong(InstanceState.Disk::usage)
                .filter(usage -> usage > 0)
                .sum();
    }
}
