package dev.pileus.model.repair.diagnosis;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.hosts.Dial;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The evidence of three voters, m1 to m3, that serve until a test changes them.
final class OutageScene {
    static final Instant NOW = Instant.parse("2027-01-02T16:00:00Z");
    static final X509Certificate VALID = certificate(NOW);
    static final X509Certificate OTHER = certificate(NOW);
    static final X509Certificate NEWER = certificate(NOW.plus(Duration.ofDays(2)));
    static final X509Certificate EXPIRED = certificate(NOW.minus(Duration.ofDays(4000)));
    static final String STOPPED = "unit ActiveState=failed";

    final Member m1 = new Member(1);
    final Member m2 = new Member(2);
    final Member m3 = new Member(3);
    boolean hasLeader = true;
    Set<String> trusted = Set.of();
    Optional<ShutdownRecord> shutdown = Optional.empty();

    static final class Member {
        private final int number;
        private final List<String> host = new ArrayList<>();
        private State state = State.SERVES;
        X509Certificate certificate = VALID;
        String status = "Online";
        boolean knowsCluster = true;
        Map<String, String> config = Map.of();

        private Member(int number) {
            this.number = number;
        }

        Member port(State shown) {
            state = shown;
            status = "Offline";
            return this;
        }

        /// Lets the host print these lines of `host-state.sh`.
        Member host(String... lines) {
            host.addAll(List.of(lines));
            return this;
        }

        Member stopped() {
            return port(State.CLOSED).host(STOPPED);
        }

        Member running() {
            return host(
                    "pid 77",
                    "unit MainPID=77",
                    "listener " + address() + " users:((\"incusd\",pid=77,fd=9))");
        }

        Member logged(String start, int secondsAgo, String text) {
            return host(
                    "journal "
                            + Json.mapper()
                                    .createObjectNode()
                                    .put("_SYSTEMD_INVOCATION_ID", start)
                                    .put(
                                            "__REALTIME_TIMESTAMP",
                                            NOW.getEpochSecond() - secondsAgo + "000000")
                                    .put("MESSAGE", text));
        }

        Member dials(Member other, Dial result) {
            return host("peer " + other.address().replace(':', '/') + " " + result);
        }

        Member file(String name, X509Certificate content) {
            PemCertificates.text(List.of(content)).lines().forEach(line -> host(name + " " + line));
            return this;
        }

        private String address() {
            return "10.0.0." + number + ":8443";
        }

        private ClusterMember entry() {
            var roles = number == 1 ? List.of("database", "database-leader") : List.of("database");
            return new ClusterMember(
                    "m" + number,
                    "https://" + address(),
                    true,
                    status,
                    "",
                    "",
                    roles,
                    "",
                    "",
                    config,
                    List.of());
        }

        private MemberReading reading(Roster roster) {
            var shown = new PortReading(state, Optional.empty(), "");
            var usual =
                    Stream.of(
                            "time " + NOW.getEpochSecond(),
                            "directory /var/lib/incus",
                            "product INCUS",
                            "unit Id=incus.service",
                            "unit InvocationID=now");
            var output =
                    Stream.concat(host.stream(), usual)
                            .map(line -> "pileus:" + line + "\n")
                            .collect(Collectors.joining());
            return MemberReading.unasked(roster.members().get(number - 1), roster)
                    .with(
                            shown.answers()
                                    ? new PortReading(state, Optional.of(certificate), "")
                                    : shown)
                    .with(
                            host.isEmpty()
                                    ? HostReading.NO_ACCESS
                                    : new HostState(
                                            output
                                                    + (knowsCluster
                                                            ? "='cluster.https_address" + address()
                                                            : "")))
                    .completed();
        }
    }

    ClusterDiagnosis diagnosis() {
        var listed =
                Roster.ofCluster(Stream.of(m1, m2, m3).map(Member::entry).toList(), trusted, NOW);
        var roster = hasLeader ? listed : Roster.of(Roster.Source.HISTORY, NOW, listed.members());
        return ClusterDiagnosis.of(
                new ClusterEvidence(
                        roster.with(shutdown),
                        Stream.of(m1, m2, m3).map(member -> member.reading(roster)).toList(),
                        Optional.of(Fingerprint.of(VALID)),
                        NOW),
                true);
    }

    /// Returns each finding as `MEMBER CODE`.
    List<String> causes() {
        return diagnosis().members().stream()
                .flatMap(member ->
                        member.findings().stream()
                                .map(finding -> member.name() + " " + finding.code()))
                .toList();
    }

    private static X509Certificate certificate(Instant issued) {
        return new ServerCertificates(() -> issued, new SecureRandom())
                .create(List.of("m1"), Set.of())
                .certificate();
    }
}
