package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.Quorum.QuorumForecast.Leadership;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Computes the database quorum from the cached cluster state, currently and after the loss of a
/// member.
public final class QuorumReader {
    private QuorumReader() {}

    static Quorum now(ClusterImage image) {
        return without(image, Set.of());
    }

    /// Returns the quorum right after some members have gone down, before others are promoted.
    public static Quorum without(ClusterImage image, Collection<String> down) {
        var count = VoterCount.of(image, down);
        if (image.link() instanceof Link.Interrupted(Trouble.NoLeader _, var _)) {
            return count.as(Quorum.State.LOST);
        }
        if (image.link() instanceof Link.Connected
                && image.members().isEmpty()
                && !image.cluster().enabled()) {
            return new Quorum(Quorum.State.STANDALONE, 0, 0, 0);
        }
        if (count.all() > 0 && (Doubt.aboutMemberList(image).isEmpty() || isSeenToBeLost(image))) {
            return count.quorum();
        }
        return count.as(Quorum.State.UNKNOWN);
    }

    /// Returns whether the quorum is observably lost: too many voters are unreachable although the
    /// console does reach a member.
    private static boolean isSeenToBeLost(ClusterImage image) {
        var probed =
                image.members().stream()
                        .filter(member ->
                                member.reachability().probe() == Reachability.Probe.DIRECT)
                        .toList();
        // The link counts as connected until a request has timed out, so probes know better.
        boolean reaches =
                probed.isEmpty()
                        ? image.link() instanceof Link.Connected
                        : probed.stream().anyMatch(MemberImage::answers);
        return reaches
                && Doubt.aboutHeartbeats(image).isEmpty()
                && VoterCount.of(image, Set.of()).quorum().state() == Quorum.State.LOST;
    }

    /// Predicts the quorum after a member is evacuated, and after it then goes down.
    ///
    /// @param handsOver whether an evacuation takes the member's database role away
    public static QuorumForecast forecast(ClusterImage image, String name, boolean handsOver) {
        var now = now(image);
        var leadership = leadership(image, name, handsOver);
        boolean voter = image.member(name).filter(one -> one.member().isVoter()).isPresent();
        if (!now.holds() || !voter) {
            return new QuorumForecast(now, now, now, Optional.empty(), leadership);
        }
        var successor = new VoterGuard(image, name).successor(true).map(MemberImage::name);
        var down = VoterCount.of(image, Set.of(name));
        if (!handsOver) {
            return new QuorumForecast(now, now, down.quorum(), successor, leadership);
        }
        var afterwards = successor.isPresent() ? now : down.withOneVoteLess().quorum();
        return new QuorumForecast(now, afterwards, afterwards, successor, leadership);
    }

    /// Predicts the quorum after several members are evacuated, and after all then go down at once.
    ///
    /// @param after the cluster once the last of them is evacuated
    public static QuorumForecast together(
            ClusterImage before, ClusterImage after, List<String> members) {
        var leader =
                before.leader()
                        .map(MemberImage::name)
                        .filter(members::contains)
                        .orElse(members.getFirst());
        return new QuorumForecast(
                now(before),
                now(after),
                without(after, members),
                Optional.empty(),
                leadership(before, leader, ServerRules.of(before.server()).guardsVoters()));
    }

    private static Leadership leadership(ClusterImage image, String name, boolean handsOver) {
        return image.leader()
                .map(leader -> {
                    if (!leader.name().equals(name)) {
                        return Leadership.ELSEWHERE;
                    }
                    return handsOver ? Leadership.MOVES_FIRST : Leadership.STAYS_HERE;
                })
                .orElse(Leadership.UNKNOWN);
    }
}
