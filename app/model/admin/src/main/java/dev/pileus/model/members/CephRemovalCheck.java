package dev.pileus.model.members;

import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;

/// Asks Ceph whether it can do without a member.
public record CephRemovalCheck(String member) implements Need<CephRemovalPlan> {
    @Override
    public CephRemovalPlan read(Sources sources, ClusterImage image) {
        var connection = sources.connection();
        return CephRemovalPlan.ask(connection.api(), connection.cephServices(), image, member);
    }
}
