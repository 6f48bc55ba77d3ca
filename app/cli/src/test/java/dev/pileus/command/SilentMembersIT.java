package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.HostAddress;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.ConnectionEvidence;
import dev.pileus.model.repair.evidence.EvidenceRun;
import dev.pileus.model.repair.evidence.EvidenceSource;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.Fingerprint;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Diagnoses 1,000 addresses without a leader, and prints the times. One daemon answers at 900, and
/// packets to the others are dropped.
@RealIncus
class SilentMembersIT {
    private static final Duration UNLIMITED = Duration.ofMinutes(10);

    @Test
    @InIsolatedNetwork
    void tellsTheSilentFromTheOthers(@TempDir Path home) throws Exception {
        Command.of(
                        "nft",
                        "table ip silent { chain in { type filter hook input priority 0; ip daddr 127.2.0.0/16 drop; }; }")
                .output();
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            new SavedClusters(home, home).connect("many", cluster);
            cluster.client("config", "set", "core.https_address=0.0.0.0:8443");
            var sources = OutageDrill.newConsole(home);
            try (var connection = sources.connection()) {
                var access =
                        new HostSettings(
                                HostAccess.ssh("-F none root@{address}"),
                                "/var/lib/incus",
                                Set.of(),
                                "");
                var real =
                        new ConnectionEvidence(
                                connection,
                                DiagnosisService.of(sources, access).hosts(),
                                home,
                                sources.clock());
                var begun = Instant.now();
                var first = new AtomicReference<Instant>();

                var evidence =
                        new EvidenceRun(new Thousand(real), _ -> false, sources.clock())
                                .run(
                                        UNLIMITED,
                                        partial -> {
                                            if (ClusterDiagnosis.of(partial, false)
                                                    .evidence()
                                                    .reachesMembers()) {
                                                first.compareAndSet(null, partial.at());
                                            }
                                        });

                System.out.printf(
                        "First answer after %s, all after %s%n",
                        Duration.between(begun, first.get()),
                        Duration.between(begun, evidence.at()));
                assertThat(ClusterDiagnosis.of(evidence, true).members())
                        .filteredOn(member -> member.has(OutageCauses.HOST_UNREACHABLE))
                        .map(MemberDiagnosis::name)
                        .hasSize(100)
                        .allMatch(name -> name.endsWith("9"));
                System.out.println(
                        evidence.members().stream()
                                .collect(
                                        Collectors.groupingBy(
                                                member -> member.port().state(),
                                                Collectors.counting())));
            }
        }
    }

    private record Thousand(EvidenceSource real) implements EvidenceSource {
        @Override
        public Roster remembered() {
            return Roster.of(
                    Roster.Source.HISTORY,
                    Instant.EPOCH,
                    IntStream.range(0, 1000).mapToObj(Thousand::member).toList());
        }

        private static DatabaseMember member(int number) {
            return new DatabaseMember(
                    "m" + number,
                    "https://127.%d.%d.%d:8443"
                            .formatted(number % 10 == 9 ? 2 : 1, number / 100, number % 100 + 1),
                    "spare",
                    Optional.empty());
        }

        @Override
        public Roster roster(Roster known) {
            return known;
        }

        @Override
        public PortReading relay(DatabaseMember member) {
            return real.relay(member);
        }

        @Override
        public PortReading port(DatabaseMember member) {
            return real.port(member);
        }

        @Override
        public HostReading host(DatabaseMember member, List<HostAddress> peers) {
            return real.host(member, peers);
        }

        @Override
        public Optional<Fingerprint> pin() {
            return real.pin();
        }
    }
}
