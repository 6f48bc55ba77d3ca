package dev.pileus.model.repair;

import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.FirstContact;
import dev.pileus.client.Timeouts;
import dev.pileus.model.plan.Quorum;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Probes from this computer which members are reachable, since a cluster without a quorum cannot
/// report it.
public final class AnsweringMembers {
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4));

    private AnsweringMembers() {}

    /// Probes all members concurrently; blocks for a few seconds at most.
    ///
    /// @return the certificate fingerprint of each reachable member, by name
    public static Map<String, Fingerprint> of(List<DatabaseMember> members) {
        return members.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                Integer.MAX_VALUE,
                                member ->
                                        certificate(member)
                                                .map(shown -> Map.entry(member.name(), shown))))
                .flatMap(Optional::stream)
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (first, last) -> last));
    }

    /// Returns the quorum, counting the reachable voters as online.
    ///
    /// @param present the result of [#of]
    public static Quorum quorum(List<DatabaseMember> members, Map<String, Fingerprint> present) {
        var voters = members.stream().filter(DatabaseMember::isVoter).toList();
        long online = voters.stream().filter(one -> present.containsKey(one.name())).count();
        return Quorum.counted((int) online, voters.size());
    }

    /// Returns whether more reachable members present another certificate than this one, which
    /// indicates a member that missed the replacement of the cluster certificate.
    ///
    /// @param present the result of [#of]
    public static boolean isOld(Fingerprint certificate, Map<String, Fingerprint> present) {
        var shown = present.values();
        return shown.stream()
                .anyMatch(other ->
                        Collections.frequency(shown, other)
                                > Collections.frequency(shown, certificate));
    }

    private static Optional<Fingerprint> certificate(DatabaseMember member) {
        try {
            var shown = FirstContact.presentedBy(Endpoint.parse(member.url()), SHORT);
            return Optional.of(Fingerprint.of(shown));
        } catch (ClientException | IllegalArgumentException silent) {
            return Optional.empty();
        }
    }

    /// A member of a cluster whose database may not work.
    ///
    /// @param url the member's API address
    /// @param role in the database: `voter`, `stand-by`, or anything else
    /// @param silentSince since when the member is offline, if the cluster has reported it
    public record DatabaseMember(
            String name, String url, String role, Optional<Instant> silentSince) {
        private static final String VOTER = "voter";

        /// Returns the members of the cluster image or, if it has none because the cluster never
        /// responded, those of the Raft configuration read from one member's disk.
        public static List<DatabaseMember> of(ClusterImage image, RaftMembers raft) {
            return image.members().isEmpty()
                    ? raft.holders().stream().map(DatabaseMember::of).toList()
                    : image.members().stream().map(DatabaseMember::of).toList();
        }

        /// Converts an entry of a member's Raft configuration.
        public static DatabaseMember of(RaftMembers.Holder holder) {
            return new DatabaseMember(
                    holder.name(), "https://" + holder.address(), holder.role(), Optional.empty());
        }

        private static DatabaseMember of(MemberImage image) {
            var member = image.member();
            var role = member.isVoter() ? VOTER : member.isStandby() ? "stand-by" : "";
            return new DatabaseMember(image.name(), member.url(), role, image.silentSince());
        }

        public boolean isVoter() {
            return role.equals(VOTER);
        }
    }
}
