package dev.pileus.model.cluster.state;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;

/// Recognises a leader that lists itself as Offline, as after a restart until its first heartbeat.
/// It runs, since the list needs a leader. Plans still count it as silent, because the other
/// members refuse to forward requests to it.
public final class OfflineLeader {
    private OfflineLeader() {}

    public static boolean is(MemberImage member) {
        return member.condition() == MemberStatus.OFFLINE
                && member.member().isLeader()
                && member.reachability().probe() == Reachability.Probe.HEARTBEAT;
    }
}
