package dev.pileus.desktop.join;

import dev.pileus.api.JoinToken;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.JoinStep;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// Tracks the progress of an invited server's join across successive updates of the cluster state.
final class InvitationProgress {
    /// How long a join token must be missing before it counts as gone, since tokens, certificates
    /// and members are read at different times.
    private static final Duration CERTAIN = Duration.ofSeconds(6);

    /// An upper bound on the time a server normally takes from being trusted to being a member.
    private static final Duration USUAL = Duration.ofSeconds(15);

    private final JoinInvitation invitation;
    private final Map<JoinStep, Instant> reached = new EnumMap<>(JoinStep.class);
    private Optional<Instant> missed = Optional.empty();

    /// The state of a join token and of the server that it invites.
    enum Life {
        /// The server can still join, or is joining.
        OPEN,
        /// The token has expired, or was revoked or replaced.
        OVER,
        ARRIVED
    }

    InvitationProgress(JoinInvitation invitation) {
        this.invitation = invitation;
    }

    JoinInvitation invitation() {
        return invitation;
    }

    /// Updates and returns the completed steps of the join, each with the time at which it was
    /// first seen. The first step has the time at which the cluster issued the token.
    Map<JoinStep, Instant> reached(ClusterImage image) {
        var now = JoinStep.reached(image, invitation.placement());
        for (var step : now) {
            reached.putIfAbsent(step, image.takenAt());
        }
        JoinStep.issuedAt(image, invitation.token())
                .ifPresent(issued -> reached.put(JoinStep.INVITED, issued));
        // Reverts the database role step if it is not met any more: the role may go to another
        // member.
        if (!now.contains(JoinStep.BALANCED)) {
            reached.remove(JoinStep.BALANCED);
        }
        return reached;
    }

    boolean hasReached(JoinStep step, ClusterImage image) {
        return reached(image).containsKey(step);
    }

    Life life(ClusterImage image) {
        if (hasReached(JoinStep.ONLINE, image)) {
            return Life.ARRIVED;
        }
        return detectEnd(image) ? Life.OVER : Life.OPEN;
    }

    /// Returns whether the token has expired or is gone. Allows a delay, since a used token also
    /// leaves the list shortly before its server appears as trusted.
    private boolean detectEnd(ClusterImage image) {
        boolean isListed = JoinTokenCalls.among(image.operations()).stream().anyMatch(this::isOurs);
        if (hasReached(JoinStep.TRUSTED, image) || isListed) {
            missed = Optional.empty();
            return isListed && invitation.token().isExpired(image.takenAt());
        }
        missed = missed.or(() -> Optional.of(image.takenAt()));
        return missed.get().plus(CERTAIN).isBefore(image.takenAt());
    }

    private boolean isOurs(JoinToken token) {
        return token.expiresAt().equals(invitation.token().expiresAt());
    }

    /// Returns whether another token was issued for the same server name.
    boolean isReplaced(ClusterImage image) {
        return JoinTokenCalls.among(image.operations()).stream()
                .filter(other -> other.serverName().equals(invitation.token().serverName()))
                .anyMatch(other -> !isOurs(other));
    }

    /// Returns whether the server was trusted but has not become a member in the usual time. This
    /// is the only sign of a join that failed on the new server.
    boolean isStuck(ClusterImage image) {
        return !hasReached(JoinStep.ACCEPTED, image)
                && Optional.ofNullable(reached.get(JoinStep.TRUSTED))
                        .filter(trusted -> trusted.plus(USUAL).isBefore(image.takenAt()))
                        .isPresent();
    }
}
