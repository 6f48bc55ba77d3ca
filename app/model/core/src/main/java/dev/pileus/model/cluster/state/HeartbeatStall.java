package dev.pileus.model.cluster.state;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.HeartbeatMessage;
import dev.pileus.model.cluster.Reachability;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/// Recognises the members that are listed as Offline only because the leader records no heartbeats,
/// as after its restart or while it waits for a hung member. Plans still count them as silent,
/// because no request is forwarded to them.
public final class HeartbeatStall {
    private HeartbeatStall() {}

    /// Returns whether the member's status Offline proves nothing. A leader runs in any case, since
    /// the list needs one.
    public static boolean covers(MemberImage member) {
        var probe = member.reachability().probe();
        return member.condition() == MemberStatus.OFFLINE
                && (probe == Reachability.Probe.UNRECORDED
                        || (probe == Reachability.Probe.HEARTBEAT && member.member().isLeader()));
    }

    /// Returns whether a list names a leader, but no member as Online and most voters as Offline,
    /// which shows that the leader records no heartbeats.
    public static boolean shownBy(Collection<ClusterMember> members) {
        if (members.stream().anyMatch(member -> member.condition() == MemberStatus.ONLINE)) {
            return false;
        }
        var voters =
                members.stream().filter(member -> member.isVoter() || member.isLeader()).toList();
        long offline =
                voters.stream().filter(voter -> voter.condition() == MemberStatus.OFFLINE).count();
        return members.stream().anyMatch(ClusterMember::isLeader) && 2 * offline >= voters.size();
    }

    /// Returns the members that have answered the last recorded round of heartbeats; empty unless
    /// the leader lists itself as Offline.
    ///
    /// @param threshold the cluster's offline threshold, which is two rounds
    public static Set<String> heardLast(List<ClusterMember> members, Duration threshold) {
        if (members.stream()
                .noneMatch(member ->
                        member.isLeader() && member.condition() == MemberStatus.OFFLINE)) {
            return Set.of();
        }
        var heard = new HashMap<String, Instant>();
        for (var member : members) {
            HeartbeatMessage.silentSince(member.message())
                    .ifPresent(at -> heard.put(member.serverName(), at));
        }
        if (heard.isEmpty()) {
            return Set.of();
        }
        // Incus 7 stores one time for a whole round. Older servers store that of each answer.
        var end = Collections.max(heard.values());
        boolean atOnce = Collections.frequency(heard.values(), end) > heard.size() / 2;
        var start = atOnce ? end : end.minus(threshold.dividedBy(2));
        heard.values().removeIf(start::isAfter);
        return Set.copyOf(heard.keySet());
    }

    /// Returns the members that had gone silent before the heartbeats stalled.
    public static List<String> silentBefore(List<MemberImage> members) {
        if (members.stream()
                .noneMatch(
                        member -> member.reachability().probe() == Reachability.Probe.UNRECORDED)) {
            return List.of();
        }
        return members.stream()
                .filter(member -> member.isSilent() && !covers(member))
                .map(MemberImage::name)
                .toList();
    }
}
