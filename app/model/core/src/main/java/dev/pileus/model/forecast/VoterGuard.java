package dev.pileus.model.forecast;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks whether the database can spare a voter: the other voters must still be a majority, or
/// another member must be eligible for promotion. LXD 6.9 refuses evacuations by this rule; the
/// console applies it to all servers.
///
/// The control-plane role of the member counts while it is evacuated or down. It does not count
/// after a removal, nor in LXD's check before an evacuation.
public record VoterGuard(ClusterImage image, String member) {
    /// Once this many members have the control-plane role, only they may hold database roles.
    private static final int CONTROL_PLANE = 3;

    public boolean canSpare() {
        var target = image.member(member);
        boolean counts =
                target.filter(one -> one.member().isVoter())
                        .filter(one -> !one.isSilent())
                        .filter(one -> one.condition() != MemberStatus.EVACUATED)
                        .isPresent();
        if (!counts) {
            return true;
        }
        var voters = image.voters();
        int online = (int) voters.stream().filter(VoterGuard::isUsable).count();
        int neededAfterwards = (voters.size() - 1) / 2 + 1;
        boolean replaceable =
                online >= voters.size() / 2 + 1
                        && online >= neededAfterwards
                        && online > 1
                        && successor(false).isPresent();
        return online - 1 >= neededAfterwards || replaceable;
    }

    /// Returns the member that would be promoted to replace the leaving voter. Prefers a stand-by
    /// to a spare, and then a member in the leaving voter's failure domain.
    ///
    /// @param staysMember whether the voter is evacuated or down, and not removed
    public Optional<MemberImage> successor(boolean staysMember) {
        var domain = image.member(member).map(one -> one.member().failureDomain()).orElse("");
        return promotable(staysMember)
                .filter(VoterGuard::isUsable)
                .min(
                        Comparator.comparing((MemberImage one) -> !one.member().isStandby())
                                .thenComparing(
                                        one -> !one.member().failureDomain().equals(domain)));
    }

    /// Returns the member that would be promoted after the voter has failed or was removed, and so
    /// has handed nothing over.
    ///
    /// @param staysMember whether the voter has failed, and is not removed
    public Optional<MemberImage> successorWithoutHandover(boolean staysMember) {
        if (!image.capabilities().cluster().promotesLastCandidate()) {
            return successor(staysMember);
        }
        return promotable(staysMember)
                .filter(VoterGuard::isUsable)
                .min(
                        Comparator.comparing((MemberImage one) -> otherVotersBeside(one) == 0)
                                .thenComparing(one -> one.member().isStandby()));
    }

    /// Returns the successor's failure domain if it would hold a majority of the votes, and holds
    /// none now.
    public Optional<String> crowdedBy(MemberImage successor) {
        var domain = successor.member().failureDomain();
        int votes = image.voters().size();
        long before = image.voters().stream().filter(one -> isIn(domain, one)).count();
        boolean crowds = otherVotersBeside(successor) + 1 > votes / 2 && before <= votes / 2;
        return Optional.of(domain).filter(_ -> crowds && votes > 1);
    }

    private long otherVotersBeside(MemberImage candidate) {
        return image.voters().stream()
                .filter(one -> !one.name().equals(member))
                .filter(one -> isIn(candidate.member().failureDomain(), one))
                .count();
    }

    private static boolean isIn(String domain, MemberImage member) {
        return member.member().failureDomain().equals(domain);
    }

    /// Returns the other members that answer and whose roles allow a vote, those in maintenance
    /// included.
    Stream<MemberImage> promotable(boolean staysMember) {
        var others = image.members().stream().filter(one -> !one.name().equals(member)).toList();
        boolean limited =
                (staysMember ? image.members() : others)
                                .stream().filter(one -> isControlPlane(one.member())).count()
                        >= CONTROL_PLANE;
        return others.stream()
                .filter(one -> !one.member().isVoter())
                .filter(one -> !one.member().roles().contains(MemberRole.DATABASE_CLIENT))
                .filter(MemberImage::answers)
                .filter(one -> !limited || isControlPlane(one.member()));
    }

    private static boolean isControlPlane(ClusterMember member) {
        return member.roles().contains(MemberRole.CONTROL_PLANE);
    }

    private static boolean isUsable(MemberImage member) {
        return member.answers() && !member.condition().inMaintenance();
    }
}
