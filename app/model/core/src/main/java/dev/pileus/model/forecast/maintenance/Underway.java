package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.MemberOperations;
import dev.pileus.model.cluster.state.OperationKind;
import java.util.List;

/// Detects evacuations and restores in progress. Checks the operations too, because older servers
/// report the member as Evacuated throughout.
final class Underway {
    private Underway() {}

    static boolean on(ClusterImage image, MemberImage member) {
        return is(image, member, MemberStatus.EVACUATING, OperationKind.EVACUATING_MEMBER)
                || is(image, member, MemberStatus.RESTORING, OperationKind.RESTORING_MEMBER);
    }

    /// Returns the names of the members that are being evacuated.
    static List<String> evacuating(ClusterImage image) {
        return image.members().stream()
                .filter(member ->
                        is(image, member, MemberStatus.EVACUATING, OperationKind.EVACUATING_MEMBER))
                .map(MemberImage::name)
                .toList();
    }

    /// Returns whether a member has a running operation of this kind. If the console's operation
    /// list may be incomplete, the member's status (Evacuating or Restoring) also suffices.
    /// Otherwise the status is ignored, since it stays in the database if the daemon dies midway.
    private static boolean is(
            ClusterImage image, MemberImage member, MemberStatus status, OperationKind kind) {
        boolean seesAll =
                image.isCurrent(Part.OPERATIONS)
                        && !image.isRestricted()
                        && image.link() instanceof Link.Connected(_, var live)
                        && live;
        return (member.condition() == status && !seesAll)
                || MemberOperations.unfinished(image, member.name()).stream()
                        .anyMatch(kind::isRunning);
    }
}
