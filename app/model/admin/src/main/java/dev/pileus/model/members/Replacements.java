package dev.pileus.model.members;

import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.forecast.Quorum;

/// Decides whether a new server may take the place of a lost member.
public final class Replacements {

    private Replacements() {}

    /// Returns whether to point to a replacement: the member does not answer, and neither it nor
    /// the cluster rules one out.
    public static boolean isOffered(ClusterImage image, String name) {
        return image.member(name)
                        .filter(member -> member.isSilent() && !member.hasManagedCeph())
                        .filter(member -> !HeartbeatStall.covers(member))
                        .isPresent()
                && Quorum.of(image).state() != Quorum.State.LOST
                && MicroCloud.joinObstacle(image).isEmpty();
    }
}
