package dev.pileus.model.forecast.status;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.List;

/// Tells the members that are kept out of the database from the spares, which may be promoted.
public final class DatabaseClients {
    private DatabaseClients() {}

    /// Returns whether a member has the role `database-client` and has given up its copy.
    public static boolean includes(ClusterMember member) {
        return member.roles().contains(MemberRole.DATABASE_CLIENT)
                && !member.isVoter()
                && !member.isStandby();
    }

    public static List<String> in(ClusterImage image) {
        return image.members().stream()
                .filter(one -> includes(one.member()))
                .map(MemberImage::name)
                .toList();
    }
}
