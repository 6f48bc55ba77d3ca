package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Destination.Obstacle;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.InstanceForecast;
import dev.pileus.model.forecast.InstancePrediction;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RoleForecast;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.VoterGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The predicted effects of removing a member from its cluster, computed from one cluster image.
///
/// @param answers false for a silent member, in any status: it can only be removed by force, which
///   drops the records of everything on it
/// @param evacuation the evacuation that precedes the removal; empty if the member has no
///   instances, is silent or is in maintenance
/// @param staying instances that would remain on the member; servers refuse to remove a member that
///   has any
/// @param lost the instances of a silent member, which are lost with it
/// @param isContact whether the console is connected to this member
/// @param successor the member that is likeliest to be promoted in its place; empty if it is not a
///   voter or no member is eligible
/// @param before the current quorum
/// @param after the quorum once the cluster has rebalanced its database roles
/// @param rescuable those of the lost instances that are on shared storage, and can be moved first
public record RemovalForecast(
        String member,
        boolean answers,
        Optional<EvacuationPlan> evacuation,
        List<InstanceKey> staying,
        List<InstanceKey> lost,
        boolean isContact,
        Optional<String> successor,
        Quorum before,
        Quorum after,
        List<Obstacle> obstacles,
        List<InstanceKey> rescuable) {
    public RemovalForecast {
        rescuable = List.copyOf(rescuable);
        staying = List.copyOf(staying);
        lost = List.copyOf(lost);
        obstacles = List.copyOf(obstacles);
    }

    /// Creates a forecast without instances that can be rescued.
    public RemovalForecast(
            String member,
            boolean answers,
            Optional<EvacuationPlan> evacuation,
            List<InstanceKey> staying,
            List<InstanceKey> lost,
            boolean isContact,
            Optional<String> successor,
            Quorum before,
            Quorum after,
            List<Obstacle> obstacles) {
        this(
                member,
                answers,
                evacuation,
                staying,
                lost,
                isContact,
                successor,
                before,
                after,
                obstacles,
                List.of());
    }

    /// Predicts the effects of removing a member.
    ///
    /// @param remote name of this cluster in the stock client, empty when it has none
    public static RemovalForecast of(ClusterImage image, String member, String remote) {
        return ReleasedForecasts.encode(assess(image, member, remote));
    }

    static RemovalAssessment assess(ClusterImage image, String member, String remote) {
        var known = image.member(member);
        boolean answers = known.filter(MemberImage::isSilent).isEmpty();
        boolean rests = known.filter(one -> one.condition().inMaintenance()).isPresent();
        var there = image.instancesOn(member).stream().map(InstanceKey::of).toList();
        var forecast =
                answers && !rests && !there.isEmpty()
                        ? Optional.of(
                                Forecaster.INSTANCE.evacuation(
                                        image, member, EvacuationMode.AUTOMATIC, remote))
                        : Optional.<MaintenanceForecast<EvacuationPlan>>empty();
        var evacuation = forecast.map(MaintenanceForecast::plan);
        var roles = new RoleForecast(image, member, ServerRules.of(image.server()));
        var obstacles = new ArrayList<>(obstacles(image, member, roles));
        if (obstacles.isEmpty()) {
            evacuation.ifPresent(plan -> obstacles.addAll(plan.obstacles()));
        }
        var removal =
                new RemovalForecast(
                        member,
                        answers,
                        evacuation,
                        evacuation
                                .map(RemovalForecast::staying)
                                .orElse(answers ? there : List.of()),
                        answers ? List.of() : there,
                        image.server().environment().serverName().equals(member),
                        successor(image, member),
                        Quorum.of(image),
                        roles.afterwards(),
                        obstacles,
                        new InstancePrediction(image).rescuable(member));
        return new RemovalAssessment(removal, forecast, List.of());
    }

    private static Optional<String> successor(ClusterImage image, String member) {
        var now = Quorum.of(image);
        return image.member(member)
                .filter(one -> one.member().isVoter() && now.holds())
                .filter(_ ->
                        image.members().size() > RoleForecast.LEAST_FOR_VOTERS || now.voters() == 1)
                .flatMap(_ -> new VoterGuard(image, member).successor(false))
                .map(MemberImage::name);
    }

    private static List<InstanceKey> staying(EvacuationPlan plan) {
        return plan.instances().stream()
                .filter(one ->
                        one.destination() instanceof Destination.StaysHere
                                || one.destination() instanceof Destination.NoMemberFits
                                || one.destination() instanceof Destination.ScriptletFails
                                || one.destination() instanceof Destination.NotReached)
                .map(InstanceForecast::key)
                .toList();
    }

    private static List<Obstacle> obstacles(ClusterImage image, String member, RoleForecast roles) {
        var general = Obstacles.ofCluster(image);
        if (!general.isEmpty()) {
            return general;
        }
        var known = image.member(member);
        if (known.isEmpty()) {
            return List.of(new Obstacle.UnknownMember(member));
        }
        if (image.members().size() == 1) {
            return List.of(new Obstacle.LastMember(member));
        }
        // Blocks the removal while member, instance or pool data is incomplete, since it cannot be
        // undone.
        var doubts =
                Stream.of(
                                Doubt.aboutMemberList(image).stream(),
                                Doubt.about(known.get()).stream(),
                                Doubt.about(image, Part.INSTANCES).stream(),
                                Doubt.about(image, Part.POOLS).stream())
                        .flatMap(each -> each)
                        .distinct()
                        .toList();
        if (!doubts.isEmpty()) {
            return List.of(new Obstacle.Unknown(doubts));
        }
        // A member that is really down loses the leadership long before it counts as offline.
        if (known.get().member().isLeader() && known.get().condition() == MemberStatus.OFFLINE) {
            return List.of(new Obstacle.Unknown(List.of(new Doubt.StalledHeartbeats(member))));
        }
        return switch (roles.meanwhile().state()) {
            case LOST -> List.of(new Obstacle.VoterNeeded(Quorum.of(image)));
            case UNKNOWN -> List.of(new Obstacle.Unknown(Doubt.aboutQuorum(image)));
            case SAFE, NONE_TO_SPARE, STANDALONE -> List.of();
        };
    }
}
