package dev.pileus.model.forecast.status;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;

/// Decides, for all views, whether the status that the server reports of an instance says anything
/// about it.
public final class InstanceReach {
    private InstanceReach() {}

    /// Returns whether an instance's status is shown as unknown: the server has not reached it, or
    /// its member has failed the newest probe or was left out by a repair.
    public static boolean isUnknown(Instance instance, ClusterImage image) {
        return isUnreached(instance, image)
                || image.member(instance.location())
                        .filter(host -> host.reachability().hasFailed() || OwnWork.isLeftOut(host))
                        .isPresent();
    }

    /// Returns whether the status Error only says that the server has not reached the member, which
    /// may still be listed as Online. Incus and LXD then leave out the instance's configuration.
    public static boolean isUnreached(Instance instance, ClusterImage image) {
        return instance.statusCode() == StatusCode.ERROR
                && (instance.config().isEmpty()
                        || !image.capabilities().instances().reportsFaultyInstances());
    }
}
