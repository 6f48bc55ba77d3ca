package dev.pileus.model.repair.evidence;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The members that a diagnosis asks, and where their names, addresses and roles come from.
///
/// @param listed the cluster's own entries, by name; empty unless the source is the cluster
/// @param trusted the fingerprints of the members in the trust store; empty if it was not read
/// @param shutdown the cluster's own record or, while it has no leader, this computer's copy
public record Roster(
        Source source,
        Instant at,
        List<DatabaseMember> members,
        Map<String, ClusterMember> listed,
        Set<String> trusted,
        Optional<ShutdownRecord> shutdown,
        Reports reports) {
    public Roster {
        members = List.copyOf(members);
        listed = Map.copyOf(listed);
        trusted = Set.copyOf(trusted);
    }

    public enum Source {
        /// A member that knows a leader.
        CLUSTER,
        /// A member's own copy of the database, which may be outdated.
        COPY,
        HISTORY,
        /// The addresses of the connection, which tell neither names nor roles.
        ADDRESSES
    }

    /// What a working cluster tells besides its members.
    ///
    /// @param unavailable its warnings about pools and networks that a member cannot use
    /// @param certificates the fingerprint under which the trust store lists each member, by name
    /// @param onIncusOs whether the hosts have no shell
    public record Reports(
            List<Warning> unavailable, Map<String, String> certificates, boolean onIncusOs) {
        public static final Reports NONE = new Reports(List.of(), Map.of(), false);

        public Reports {
            unavailable = List.copyOf(unavailable);
            certificates = Map.copyOf(certificates);
        }
    }

    public static Roster ofCluster(List<ClusterMember> members, Set<String> trusted, Instant at) {
        var listed =
                members.stream()
                        .collect(
                                Collectors.toMap(
                                        ClusterMember::serverName,
                                        member -> member,
                                        (first, _) -> first));
        return new Roster(
                Source.CLUSTER,
                at,
                entries(members),
                listed,
                trusted,
                Optional.empty(),
                Reports.NONE);
    }

    public static Roster of(Source source, Instant at, List<DatabaseMember> members) {
        return new Roster(source, at, members, Map.of(), Set.of(), Optional.empty(), Reports.NONE);
    }

    public Roster with(Optional<ShutdownRecord> known) {
        return new Roster(source, at, members, listed, trusted, known, reports);
    }

    public Roster with(Reports read) {
        return new Roster(source, at, members, listed, trusted, shutdown, read);
    }

    static List<DatabaseMember> entries(List<ClusterMember> members) {
        return members.stream()
                .map(member ->
                        new DatabaseMember(
                                member.serverName(), member.url(), role(member), Optional.empty()))
                .toList();
    }

    private static String role(ClusterMember member) {
        if (member.isVoter()) {
            return "voter";
        }
        return member.isStandby() ? "stand-by" : "spare";
    }

    /// Returns whether the cluster's database works.
    public boolean hasLeader() {
        return source == Source.CLUSTER;
    }

    /// Returns whether the database works, but the status Offline proves nothing.
    public boolean isStalled() {
        return HeartbeatStall.shownBy(listed.values());
    }

    /// Says where the list comes from.
    public Phrase origin() {
        return Phrase.of("diagnosis.roster." + source, at);
    }
}
