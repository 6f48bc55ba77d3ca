package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.Set;

/// Predicts the database roles after a member is removed.
public record RoleForecast(ClusterImage image, String member, ServerRules rules) {
    /// The smallest cluster size with several voters; smaller clusters have one.
    public static final int LEAST_FOR_VOTERS = 3;

    /// Returns the quorum right after the removal. Without one, the cluster cannot promote another
    /// member.
    public Quorum meanwhile() {
        var rest = VoterCount.of(image, Set.of(member));
        if (image.member(member).filter(one -> one.member().isVoter()).isEmpty()) {
            return rest.quorum();
        }
        // If the member is the only voter, assumes that it hands its role over before it leaves.
        return rest.all() == 1
                ? Quorum.counted(Math.min(promotable(), 1), 1)
                : rest.withOneVoteLess().quorum();
    }

    /// Returns the quorum once the cluster has reassigned its roles.
    public Quorum afterwards() {
        var meanwhile = meanwhile();
        if (!meanwhile.holds()) {
            return meanwhile;
        }
        int members = image.members().size() - 1;
        if (members < LEAST_FOR_VOTERS) {
            return Quorum.counted(1, 1);
        }
        var rest =
                image.members().stream()
                        .filter(one -> one.member().isVoter() && !one.name().equals(member))
                        .toList();
        int answering = (int) rest.stream().filter(MemberImage::answers).count() + promotable();
        // Counts unreachable voters too: they keep their role until there are enough replacements.
        int possible = Math.min(Quorum.maxVoters(image), rest.size() + promotable());
        if (rules.keepsVotersOdd()) {
            int odd = possible - (1 - possible % 2);
            return Quorum.counted(Math.min(answering, odd), odd);
        }
        return answering >= Quorum.maxVoters(image)
                ? Quorum.counted(possible, possible)
                : Quorum.counted(answering, rest.size() + promotable());
    }

    private int promotable() {
        return (int)
                new VoterGuard(image, member)
                        .promotable(false)
                        .filter(one -> !rules.guardsVoters() || !one.condition().inMaintenance())
                        .count();
    }
}
