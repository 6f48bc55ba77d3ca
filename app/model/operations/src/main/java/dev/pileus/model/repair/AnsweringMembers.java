package dev.pileus.model.repair;

import dev.pileus.client.ClientRoute;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.cluster.live.PortProbe.Result;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Probes from this computer which members are reachable, since a cluster without a quorum cannot
/// report it.
public final class AnsweringMembers {
    public static final Timeouts SHORT =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4));

    private static final Timeouts WITH_LOGIN =
            new Timeouts(Duration.ofSeconds(4), SHORT.read(), Duration.ofSeconds(15));
    private static final int SSH_PROCESSES = 32;

    private AnsweringMembers() {}

    /// Probes all members concurrently, and reports which answer, which refuse the connection and
    /// which are silent.
    public static Probes probe(List<DatabaseMember> members) {
        return probeOver(ClientRoute.following(ProxySettings.ofThisProcess()), members);
    }

    /// Probes all members concurrently along the route of their cluster's connection.
    public static Probes probeOver(ClientRoute route, List<DatabaseMember> members) {
        var addresses =
                members.stream()
                        .flatMap(member -> HostAddress.tryParse(member.url()).stream())
                        .toList();
        return probeEach(
                members,
                route.tunnel().isPresent() ? SSH_PROCESSES : Integer.MAX_VALUE,
                member -> probe(route, member, addresses));
    }

    /// Probes the members. Silence behind a proxy counts only if the proxy still works afterwards,
    /// since it may have begun to hang after the first answer.
    public static Probes probeEach(
            List<DatabaseMember> members, int atOnce, Function<DatabaseMember, PortProbe> probe) {
        var results =
                members.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        atOnce,
                                        member -> Map.entry(member.name(), probe.apply(member))))
                        .toList();
        var certain =
                results.stream()
                        .filter(one -> one.getValue().result() != Result.PROXY_SILENT)
                        .toList();
        boolean silenceCounts =
                certain.size() < results.size()
                        && IntStream.range(0, members.size())
                                .filter(index ->
                                        results.get(index).getValue().result()
                                                == Result.ANSWERS_THROUGH_PROXY)
                                .limit(1)
                                .mapToObj(members::get)
                                .map(probe)
                                .anyMatch(again -> again.result() == Result.ANSWERS_THROUGH_PROXY);
        return summarize(silenceCounts ? results : certain);
    }

    /// Combines the members' probe results. A probe that got no answer through the proxy is
    /// inconclusive, so its member is omitted. It counts as a silent member only if the proxy has
    /// reached another member, and is therefore known to work.
    public static Probes summarize(List<Map.Entry<String, PortProbe>> results) {
        boolean proxyWorks =
                results.stream()
                        .anyMatch(one -> one.getValue().result() == Result.ANSWERS_THROUGH_PROXY);
        var probed = new HashSet<String>();
        var certificates = new HashMap<String, Fingerprint>();
        var refusing = new HashSet<String>();
        for (var one : results) {
            var probe = one.getValue();
            if (probe.answers().isPresent()
                    || (proxyWorks && probe.result() == Result.PROXY_SILENT)) {
                probed.add(one.getKey());
            }
            probe.certificate().ifPresent(shown -> certificates.put(one.getKey(), shown));
            if (probe.result() == Result.REFUSES) {
                refusing.add(one.getKey());
            }
        }
        return new Probes(probed, certificates, refusing);
    }

    /// The results of probing members from this computer.
    ///
    /// @param probed the names of all members that are known to answer or to be silent
    /// @param certificates the fingerprint that each answering member presents, by name
    /// @param refusing the members whose host answers, but on whose port nothing listens
    public record Probes(
            Set<String> probed, Map<String, Fingerprint> certificates, Set<String> refusing) {
        /// The empty result, used until the first probe has ended.
        public static final Probes NONE = new Probes(Set.of(), Map.of(), Set.of());

        public Probes {
            probed = Set.copyOf(probed);
            certificates = Map.copyOf(certificates);
            refusing = Set.copyOf(refusing);
        }

        public boolean answers(String member) {
            return certificates.containsKey(member);
        }

        /// Returns whether any member's host has responded, which shows that the silence of the
        /// others is not caused by this computer's network.
        public boolean reachedAnyHost() {
            return !certificates.isEmpty() || !refusing.isEmpty();
        }
    }

    /// Returns the quorum, counting the reachable voters as online.
    ///
    /// @param present the [Probes#certificates] of [#probe]
    public static Quorum quorum(List<DatabaseMember> members, Map<String, Fingerprint> present) {
        var voters = members.stream().filter(DatabaseMember::isVoter).toList();
        long online = voters.stream().filter(one -> present.containsKey(one.name())).count();
        return Quorum.counted((int) online, voters.size());
    }

    /// Returns whether a certificate is presented by fewer reachable members than some other
    /// certificate, which indicates a member that missed the replacement of the cluster
    /// certificate.
    ///
    /// @param present the [Probes#certificates] of [#probe]
    public static boolean isOld(Fingerprint certificate, Map<String, Fingerprint> present) {
        var shown = present.values();
        return shown.stream()
                .anyMatch(other ->
                        Collections.frequency(shown, other)
                                > Collections.frequency(shown, certificate));
    }

    private static PortProbe probe(
            ClientRoute route, DatabaseMember member, List<HostAddress> addresses) {
        try {
            return PortProbe.of(
                    route,
                    member.url(),
                    route.tunnel().isPresent() ? WITH_LOGIN : SHORT,
                    () -> addresses);
        } catch (IllegalArgumentException noAddress) {
            return new PortProbe(Result.SILENT, Optional.empty());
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

        /// Returns the members that the cluster last reported or, if it never responded, those of
        /// the Raft configuration read from one member's disk.
        public static List<DatabaseMember> of(ClusterImage image, RaftMembers raft) {
            return image.members().isEmpty()
                    ? raft.holders().stream().map(DatabaseMember::of).toList()
                    : image.members().stream().map(DatabaseMember::of).toList();
        }

        /// Converts an entry of a member's Raft configuration.
        public static DatabaseMember of(RaftMembers.Holder holder) {
            return new DatabaseMember(
                    holder.label(), "https://" + holder.address(), holder.role(), Optional.empty());
        }

        private static DatabaseMember of(MemberImage image) {
            var member = image.member();
            var role = member.isVoter() ? VOTER : member.isStandby() ? "stand-by" : "";
            return new DatabaseMember(image.name(), member.url(), role, image.silentSince());
        }

        public boolean isVoter() {
            return role.equals(VOTER);
        }

        /// Returns whether the member keeps a copy of the database.
        public boolean hasCopy() {
            return isVoter() || role.equals("stand-by");
        }
    }
}
