package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.VoterGuard;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the reasons why a plan cannot run: requests that the server would reject at once, and
/// requests that would harm it.
record Obstacles(ClusterImage image, String member, ServerRules rules) {
    List<Obstacle> toEvacuation(EvacuationMode mode, List<PlannedMove> moves) {
        var obstacles = common();
        image.member(member).ifPresent(one -> againstEvacuating(one, obstacles));
        modes(mode, obstacles);
        if (rules.guardsVoters()) {
            Underway.evacuating(image).stream()
                    .filter(other -> !other.equals(member))
                    .findFirst()
                    .ifPresent(other -> obstacles.add(new Obstacle.AnotherEvacuation(other)));
            if (Quorum.of(image).holds() && !new VoterGuard(image, member).canSpare()) {
                obstacles.add(new Obstacle.VoterNeeded(Quorum.of(image)));
            }
        }
        var moved =
                moves.stream()
                        .flatMap(move -> move.instances().stream())
                        .collect(Collectors.toSet());
        crashes(
                image.instancesOn(member).stream()
                        .filter(one -> !moved.contains(InstanceKey.of(one))),
                obstacles);
        moving(obstacles);
        return obstacles;
    }

    private void againstEvacuating(MemberImage member, List<Obstacle> obstacles) {
        if (Underway.on(image, member)) {
            obstacles.add(new Obstacle.Underway(member.name()));
        } else if (member.condition() == MemberStatus.EVACUATED) {
            obstacles.add(new Obstacle.AlreadyEvacuated(member.name()));
        } else if (member.condition() == MemberStatus.EVACUATING) {
            obstacles.add(new Obstacle.Interrupted(member.name(), member.condition()));
        }
    }

    private void modes(EvacuationMode mode, List<Obstacle> obstacles) {
        if (!rules.evacuationModes().contains(mode)) {
            obstacles.add(new Obstacle.EvacuationModeNotOffered(mode));
        }
        boolean stops = mode == EvacuationMode.AUTOMATIC || mode == EvacuationMode.STOP;
        if (image.members().size() == 1 && rules.stopsWhenSingle() && !stops) {
            obstacles.add(new Obstacle.SingleMemberCannotMove(mode));
        }
    }

    /// Returns the reasons why the member cannot be restored.
    ///
    /// @param away the instances that the server would bring back
    List<Obstacle> toRestore(RestoreMode mode, List<Instance> away, List<PlannedMove> moves) {
        var obstacles = common();
        image.member(member).ifPresent(one -> againstRestoring(one, obstacles));
        if (!moves.isEmpty()) {
            obstacles.remove(new Obstacle.NotEvacuated(member));
        }
        moving(obstacles);
        if (!rules.restoreModes().contains(mode)) {
            obstacles.add(new Obstacle.RestoreModeNotOffered(mode));
        }
        if (mode == RestoreMode.EVERYTHING) {
            crashes(away.stream(), obstacles);
        }
        return obstacles;
    }

    private void againstRestoring(MemberImage member, List<Obstacle> obstacles) {
        if (Underway.on(image, member)) {
            obstacles.add(new Obstacle.Underway(member.name()));
        } else if (member.condition() == MemberStatus.RESTORING) {
            obstacles.add(new Obstacle.Interrupted(member.name(), member.condition()));
        } else if (!member.condition().inMaintenance() && !member.isSilent()) {
            obstacles.add(new Obstacle.NotEvacuated(member.name()));
        }
    }

    /// Adds a move from or to the member that another run is making. An abandoned one is finished
    /// when the plan runs.
    private void moving(List<Obstacle> obstacles) {
        MoveMark.all(image.instances()).stream()
                .filter(mark -> mark.concerns(member) && !mark.isAbandoned(image.takenAt()))
                .findFirst()
                .ifPresent(mark ->
                        obstacles.add(new Obstacle.MoveUnderway(mark.instance(), mark.owner())));
    }

    private void crashes(Stream<Instance> instances, List<Obstacle> obstacles) {
        var rule = new ActionRule(image);
        var crashing = instances.filter(rule::crashes).map(InstanceKey::of).toList();
        if (!crashing.isEmpty()) {
            obstacles.add(new Obstacle.DaemonWouldCrash(crashing));
        }
    }

    /// Returns the cluster-wide obstacles, such as a lost quorum, a lost connection or restricted
    /// access.
    static List<Obstacle> ofCluster(ClusterImage image) {
        var obstacles = new ArrayList<Obstacle>();
        var quorum = Quorum.of(image);
        if (quorum.state() == Quorum.State.STANDALONE) {
            obstacles.add(new Obstacle.NotClustered());
            return obstacles;
        }
        if (quorum.state() == Quorum.State.LOST) {
            obstacles.add(new Obstacle.QuorumLost(quorum));
        } else if (image.link() instanceof Link.Interrupted interrupted) {
            obstacles.add(new Obstacle.Disconnected(interrupted.trouble()));
        } else if (image.isRestricted()) {
            obstacles.add(new Obstacle.Restricted());
        } else if (image.pending().contains(Part.INSTANCES) || image.instances().isEmpty()) {
            // A list that was never read would pass for a cluster without instances.
            Doubt.about(image, Part.INSTANCES)
                    .ifPresent(doubt -> obstacles.add(new Obstacle.Unknown(List.of(doubt))));
        }
        return obstacles;
    }

    private List<Obstacle> common() {
        var obstacles = new ArrayList<>(ofCluster(image));
        if (obstacles.contains(new Obstacle.NotClustered())) {
            return obstacles;
        }
        var found = image.member(member);
        if (found.isEmpty()) {
            obstacles.add(new Obstacle.UnknownMember(member));
        } else if (found.get().isSilent()) {
            obstacles.add(silence(found.get()));
        } else if (UpgradeWait.isWaiting(found.get().member())) {
            obstacles.add(new Obstacle.Upgrading(member));
        } else if (found.get().reachability().hasFailed()) {
            obstacles.add(new Obstacle.Unknown(Doubt.about(found.get()).stream().toList()));
        }
        return obstacles;
    }

    /// Blames the leader if the member is listed as Offline only for lack of recorded heartbeats.
    private Obstacle silence(MemberImage silent) {
        return Doubt.aboutHeartbeats(image)
                .filter(_ -> HeartbeatStall.covers(silent))
                .<Obstacle>map(stall -> new Obstacle.Unknown(List.of(stall)))
                .orElse(new Obstacle.MemberOffline(member));
    }
}
