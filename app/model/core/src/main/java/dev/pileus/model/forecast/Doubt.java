package dev.pileus.model.forecast;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.hosts.services.HostService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A reason why the console cannot assess the quorum or the safety of an action: missing or
/// contradictory cluster data.
public sealed interface Doubt {

    /// The member list is not current, so its statuses and roles prove nothing.
    record Outdated() implements Doubt {}

    /// The member list names no leader.
    record NoLeader() implements Doubt {}

    /// A member names another leader than the member list, as in a cluster that is split in two.
    record OtherLeader(String member, String named, String listed) implements Doubt {}

    /// The database works, but its leader records no heartbeats, so that it is listed as Offline
    /// with all other members. Incus and LXD do this when the leader's daemon has started with an
    /// outdated record of its own database role, and while it waits for a hung member.
    ///
    /// @param silentBefore the members that had gone silent before, and may be the cause
    record StalledHeartbeats(String leader, List<String> silentBefore) implements Doubt {
        public StalledHeartbeats {
            silentBefore = List.copyOf(silentBefore);
        }
    }

    /// A member has stopped answering, but not for long enough to count as offline.
    record JustSilent(String member, Instant since) implements Doubt {}

    /// A member's status, such as Evacuated, does not show whether its daemon runs, and it has not
    /// been probed yet.
    record Unprobed(String member) implements Doubt {}

    /// The console sees only some projects.
    record Restricted() implements Doubt {}

    /// One part of the cluster's state, such as the instance list, has not been loaded yet.
    record Pending(Part part) implements Doubt {}

    /// One part of the cluster's state, such as the instance list, could not be read.
    record Unread(UnreadPart part) implements Doubt {}

    /// The server could not tell whether these instances run.
    record InstanceStates(List<InstanceKey> instances) implements Doubt {
        public InstanceStates {
            instances = List.copyOf(instances);
        }
    }

    /// These members run Ceph daemons, and Ceph has not been asked whether it works without them.
    record CephUnasked(List<String> members) implements Doubt {
        public CephUnasked {
            members = List.copyOf(members);
        }
    }

    /// A service on the members' hosts has not said that it works without them.
    record NoConsent(HostService service) implements Doubt {}

    /// Returns whether the doubt is the objection of a [HostService].
    default boolean concernsService() {
        return this instanceof NoConsent || this instanceof CephUnasked;
    }

    /// Returns why the member list cannot be trusted, which makes the quorum unknown: it is
    /// outdated, or the leader is missing, disputed or records no heartbeats.
    static List<Doubt> aboutMemberList(ClusterImage image) {
        if (!(image.link() instanceof Link.Connected)
                || !image.isCurrent(Part.MEMBERS)
                || image.members().stream().anyMatch(Doubt::isOutdated)) {
            return List.of(new Outdated());
        }
        if (image.members().isEmpty()) {
            return List.of();
        }
        var stalled = aboutHeartbeats(image);
        if (stalled.isPresent()) {
            return List.of(stalled.get());
        }
        return image.leader()
                .map(leader -> otherLeaders(image, leader.name()))
                .orElse(List.of(new NoLeader()));
    }

    /// Returns the doubt about a member list that contradicts itself: it names a leader, but shows
    /// no member as Online, some as Offline, and no majority of answering voters.
    static Optional<StalledHeartbeats> aboutHeartbeats(ClusterImage image) {
        var statuses = image.members().stream().map(MemberImage::condition).toList();
        return image.leader()
                .filter(_ -> image.link() instanceof Link.Connected)
                .filter(_ ->
                        statuses.contains(MemberStatus.OFFLINE)
                                && !statuses.contains(MemberStatus.ONLINE))
                .filter(_ -> !VoterCount.of(image, List.of()).quorum().holds())
                .map(leader ->
                        new StalledHeartbeats(
                                leader.name(), HeartbeatStall.silentBefore(image.members())));
    }

    private static boolean isOutdated(MemberImage member) {
        var probe = member.reachability().probe();
        return probe == Reachability.Probe.DIRECT
                || (probe == Reachability.Probe.NONE && member.condition() == MemberStatus.ONLINE);
    }

    private static List<Doubt> otherLeaders(ClusterImage image, String listed) {
        return image.members().stream()
                .flatMap(member ->
                        member
                                .otherLeader()
                                .filter(named -> !named.equals(listed))
                                .<Doubt>map(named -> new OtherLeader(member.name(), named, listed))
                                .stream())
                .toList();
    }

    /// Returns why the quorum is uncertain: the doubts about the member list or, if there are none,
    /// about the reachability of single voters.
    static List<Doubt> aboutQuorum(ClusterImage image) {
        var whole = aboutMemberList(image);
        return whole.isEmpty()
                ? image.voters().stream().flatMap(one -> about(one).stream()).toList()
                : whole;
    }

    /// Returns why it is not known whether a member answers; empty if it is known.
    static Optional<Doubt> about(MemberImage member) {
        if (member.answers() || member.isSilent()) {
            return Optional.empty();
        }
        if (isOutdated(member)) {
            return Optional.of(new Outdated());
        }
        return Optional.of(
                member.reachability()
                        .since()
                        .<Doubt>map(since -> new JustSilent(member.name(), since))
                        .orElseGet(() -> new Unprobed(member.name())));
    }

    /// Returns why one part of the cached cluster state may be incomplete; empty if it is current.
    static Optional<Doubt> about(ClusterImage image, Part part) {
        return image.pending().contains(part)
                ? Optional.of(new Pending(part))
                : image.unread().stream()
                        .filter(one -> one.part() == part)
                        .findFirst()
                        .map(Unread::new);
    }

    /// Returns why the cached list or states of some members' instances may be wrong or incomplete.
    ///
    /// @param shown the instances that the cached state shows on those members
    static List<Doubt> aboutInstances(ClusterImage image, List<Instance> shown) {
        var doubts = new ArrayList<Doubt>();
        var view = IdentityView.of(image);
        if (image.isRestricted()) {
            doubts.add(new Restricted());
        } else if (view == IdentityView.Extent.UNREAD) {
            doubts.add(new Pending(Part.CERTIFICATES));
        }
        if (!image.isRead()) {
            about(image, Part.SERVER)
                    .ifPresent(doubts::add); // it tells whether the view is restricted
        }
        about(image, Part.INSTANCES).ifPresent(doubts::add);
        var unknown =
                shown.stream()
                        .filter(one -> !one.isUp() && one.statusCode() != StatusCode.STOPPED)
                        .map(InstanceKey::of)
                        .toList();
        if (!unknown.isEmpty()) {
            doubts.add(new InstanceStates(unknown));
        }
        return doubts;
    }
}
