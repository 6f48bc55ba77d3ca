package dev.pileus.model.history.timeline;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Reachability.Probe;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A member as the history of the cluster map records it, without its load.
///
/// @param status the server's status text
/// @param silentSince in whole seconds; empty unless the member is silent since a known time
/// @param roles sorted
/// @param groups sorted
/// @param disputed whether the member is listed as the leader while another member names a
///   different one
public record RecordedMember(
        String name,
        String url,
        String status,
        Presence presence,
        Optional<Instant> silentSince,
        List<String> roles,
        String failureDomain,
        List<String> groups,
        boolean disputed) {
    public RecordedMember {
        silentSince = silentSince.map(since -> since.truncatedTo(ChronoUnit.SECONDS));
        roles = roles.stream().sorted().toList();
        groups = groups.stream().sorted().toList();
    }

    /// A member's [Reachability] without its source of evidence, which can change while the
    /// member's state stays the same.
    public enum Presence {
        ANSWERS,
        SILENT,
        /// The member has stopped answering, but not for long enough to count as offline.
        FAILING,
        UNPROBED
    }

    /// Converts a member of the live cluster image to its recorded form.
    ///
    /// @param split whether the members disagree about the leader
    static RecordedMember of(MemberImage image, boolean split) {
        var member = image.member();
        return new RecordedMember(
                member.serverName(),
                member.url(),
                member.status(),
                presence(image.reachability()),
                image.reachability().since().filter(_ -> image.isSilent()),
                member.roles(),
                member.failureDomain(),
                member.groups(),
                split && member.isLeader());
    }

    private static Presence presence(Reachability reachability) {
        return switch (reachability.state()) {
            case ANSWERS -> Presence.ANSWERS;
            case SILENT -> Presence.SILENT;
            case UNKNOWN -> reachability.hasFailed() ? Presence.FAILING : Presence.UNPROBED;
        };
    }

    public MemberStatus condition() {
        return MemberStatus.of(status);
    }

    boolean isLeader() {
        return roles.contains(MemberRole.LEADER);
    }

    /// Converts this record to a [MemberImage] for drawing the map. The result has no load, message
    /// or configuration, so no check or verdict may be based on it.
    public MemberImage image() {
        var member =
                new ClusterMember(
                        name,
                        url,
                        false,
                        status,
                        "",
                        "",
                        roles,
                        failureDomain,
                        "",
                        Map.of(),
                        groups);
        var reachability =
                switch (presence) {
                    case ANSWERS -> Reachability.answers(Probe.HEARTBEAT);
                    case SILENT -> Reachability.silent(Probe.HEARTBEAT, silentSince);
                    case FAILING ->
                            new Reachability(
                                    Reachability.State.UNKNOWN, Probe.REQUEST, Optional.empty());
                    case UNPROBED -> Reachability.UNPROBED;
                };
        return new MemberImage(
                member, Optional.empty(), List.of(), silentSince, reachability, Optional.empty());
    }
}
