package dev.pileus.model.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.HiddenOutages;

/// Dates the outages in a single reading of a cluster by what the console has watched before. A
/// status such as Evacuated hides an outage, so one reading knows only that its own probe failed.
final class EarlierSilence {
    private EarlierSilence() {}

    /// Returns `fresh` with the watched reachability of the members that fail in both images.
    static ClusterImage addTo(ClusterImage fresh, ClusterImage watched) {
        return HiddenOutages.withMembers(fresh, member -> dated(member, watched));
    }

    private static MemberImage dated(MemberImage member, ClusterImage watched) {
        if (member.isSilent() || !member.reachability().hasFailed()) {
            return member;
        }
        return watched.member(member.name())
                .filter(earlier -> earlier.condition() == member.condition())
                .map(MemberImage::reachability)
                .filter(Reachability::hasFailed)
                // A failed direct connection may be the fault of this computer's network.
                .filter(earlier -> earlier.probe() != Reachability.Probe.DIRECT)
                .map(member::with)
                .orElse(member);
    }
}
