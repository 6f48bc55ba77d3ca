package dev.pileus.model.join.token;

import dev.pileus.api.JoinToken;
import dev.pileus.api.Operation;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.members.tokens.JoinPlacement;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The steps of a join, as far as the cluster's API shows them.
public enum JoinStep {
    /// A token was issued.
    INVITED,
    /// The server has presented the token, and its certificate is trusted.
    TRUSTED,
    /// The cluster has compared versions, pools and networks, and has accepted the server.
    ACCEPTED,
    /// The member is connected to the database and answers.
    ONLINE,
    /// The member has its planned failure domain and cluster groups.
    DESCRIBED,
    /// The member has a database role, or all roles are taken.
    BALANCED;

    /// The default of `cluster.max_standby`.
    public static final int DEFAULT_MAX_STANDBY = 2;

    /// Returns `cluster.max_standby`, or its default of 2.
    public static int maxStandby(ClusterImage image) {
        try {
            return Integer.parseInt(
                    image.server().config().getOrDefault("cluster.max_standby", ""));
        } catch (NumberFormatException notSet) {
            return DEFAULT_MAX_STANDBY;
        }
    }

    /// Returns when the cluster issued a join token; empty unless it is still listed as unused.
    public static Optional<Instant> issuedAt(ClusterImage image, JoinToken token) {
        return image.operations().stream()
                .filter(operation ->
                        JoinTokenCalls.among(List.of(operation)).stream()
                                .anyMatch(listed -> listed.secret().equals(token.secret())))
                .map(Operation::createdAt)
                .findFirst();
    }

    /// Returns the steps that a joining server has completed.
    public static Set<JoinStep> reached(ClusterImage image, JoinPlacement placement) {
        var reached = EnumSet.of(INVITED);
        if (placement.certificate(image.certificates()).isPresent()) {
            reached.add(TRUSTED);
        }
        image.member(placement.name())
                .ifPresent(member -> {
                    reached.add(TRUSTED);
                    reached.add(ACCEPTED);
                    if (member.answers()) {
                        reached.add(ONLINE);
                    }
                    if (isAsWished(member, placement)) {
                        reached.add(DESCRIBED);
                    }
                    if (member.answers() && isBalanced(image, member)) {
                        reached.add(BALANCED);
                    }
                });
        return reached;
    }

    private static boolean isAsWished(MemberImage member, JoinPlacement placement) {
        return member.member().failureDomain().equals(placement.failureDomain())
                && new HashSet<>(member.member().groups())
                        .equals(new HashSet<>(placement.groups()));
    }

    private static boolean isBalanced(ClusterImage image, MemberImage member) {
        long holders = image.members().stream().filter(one -> one.member().database()).count();
        int voters = Quorum.balanced(image, image.members().size()).voters();
        return member.member().database() || holders >= voters + maxStandby(image);
    }
}
