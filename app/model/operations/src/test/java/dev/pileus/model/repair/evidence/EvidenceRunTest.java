package dev.pileus.model.repair.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.HostAddress;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EvidenceRunTest {
    private static final int MEMBERS = 1000;
    private static final int SILENT = 100;

    /// Each opens once all silent members wait at it together, so that they cost the time of one.
    private final CountDownLatch ports = new CountDownLatch(SILENT + 1);

    private final CountDownLatch hosts = new CountDownLatch(SILENT);
    private final AtomicInteger hostsRead = new AtomicInteger();

    @Test
    void reportsTheAnswersFirstAndWaitsForAllSilentMembersAtOnce() throws InterruptedException {
        var reported = new AtomicBoolean();

        var evidence =
                run().run(
                                Duration.ofMinutes(2),
                                partial -> {
                                    if (count(partial, State.STARTING) == MEMBERS - SILENT
                                            && !reported.getAndSet(true)) {
                                        ports.countDown();
                                    }
                                });

        assertThat(count(evidence, State.SILENT)).isEqualTo(SILENT);
        assertThat(hosts.getCount()).isZero();
        assertThat(hostsRead).hasValue(SILENT + 16);
    }

    @Test
    void callsNoMemberSilentThatItHasNotWaitedFor() throws InterruptedException {
        var evidence = run().run(Duration.ofMillis(300), _ -> {});

        assertThat(count(evidence, State.SILENT)).isZero();
        assertThat(evidence.members()).hasSize(MEMBERS).allMatch(MemberReading::complete);
    }

    @Test
    void doubtsALeaderWhoseVotersDoNotAnswer() throws InterruptedException {
        var leader =
                new ClusterMember(
                        "m1",
                        "https://m1.invalid:8443",
                        true,
                        "Online",
                        "",
                        "",
                        List.of("database", "database-leader"),
                        "",
                        "",
                        Map.of(),
                        List.of());
        var failing =
                new LargeCluster() {
                    @Override
                    public Roster roster(Roster known) {
                        return known.source() == Roster.Source.HISTORY
                                ? Roster.ofCluster(List.of(leader), Set.of(), Instant.EPOCH)
                                : known;
                    }

                    @Override
                    public PortReading relay(DatabaseMember member) {
                        return new PortReading(State.SILENT, Optional.empty(), "");
                    }
                };

        var evidence =
                new EvidenceRun(failing, _ -> false, InstantSource.system())
                        .run(Duration.ofMinutes(2), _ -> {});

        assertThat(evidence.roster().source()).isEqualTo(Roster.Source.COPY);
    }

    private EvidenceRun run() {
        return new EvidenceRun(new LargeCluster(), _ -> false, InstantSource.system());
    }

    private static long count(ClusterEvidence evidence, State state) {
        return evidence.members().stream().filter(member -> member.port().state() == state).count();
    }

    private static boolean waitsAt(CountDownLatch gate, DatabaseMember member) {
        if (!member.name().endsWith("9")) {
            return false;
        }
        gate.countDown();
        try {
            gate.await();
        } catch (InterruptedException late) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private class LargeCluster implements EvidenceSource {
        @Override
        public Roster remembered() {
            return Roster.of(
                    Roster.Source.HISTORY,
                    Instant.EPOCH,
                    IntStream.range(0, MEMBERS)
                            .mapToObj(number ->
                                    new DatabaseMember(
                                            "m" + number,
                                            "https://m" + number + ".invalid:8443",
                                            "spare",
                                            Optional.empty()))
                            .toList());
        }

        @Override
        public Roster roster(Roster known) {
            return known;
        }

        @Override
        public PortReading relay(DatabaseMember member) {
            throw new AssertionError("The cluster has no leader");
        }

        @Override
        public PortReading port(DatabaseMember member) {
            return new PortReading(
                    waitsAt(ports, member) ? State.SILENT : State.STARTING, Optional.empty(), "");
        }

        @Override
        public HostReading host(DatabaseMember member, List<HostAddress> peers) {
            hostsRead.incrementAndGet();
            waitsAt(hosts, member);
            return HostReading.NO_ACCESS;
        }

        @Override
        public Optional<Fingerprint> pin() {
            return Optional.empty();
        }
    }
}
