package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkClaim.Kind;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// Two consoles record work through different members of a real cluster.
class WorkLeaseIT {
    private static final int RACES = 10;
    private static final List<InstanceKey> WEB = List.of(new InstanceKey("default", "web"));
    private static final WorkClaim MOVE = WorkClaim.of(Kind.MOVE).withInstances(WEB, List.of());

    @Test
    @RealIncus
    void onIncus(IncusCluster cluster) {
        check(cluster);
    }

    @Test
    @RealIncus6
    void onIncus6(Incus6Cluster cluster) {
        check(cluster);
    }

    @Test
    @RealLxd
    void onLxd(LxdCluster cluster) {
        check(cluster);
    }

    @Test
    @RealPileus
    void onPileus(PileusCluster cluster) {
        check(cluster);
    }

    @Test
    @RealIncus
    void worksWhileAMemberIsDown() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3));
                var server = Peers.overSocket(cluster, "m1")) {
            cluster.killDaemon("m3");

            aReleasedRecordStopsItsJob(server, server);
        }
    }

    private static void check(RealCluster cluster) {
        try (var one = Peers.overSocket(cluster, "m1");
                var other = Peers.overSocket(cluster, "m2")) {
            for (int race = 0; race < RACES; race++) {
                exactlyOneOfTwoBegins(one, other);
            }
            aBackupWaits(one, other);
            aReleasedRecordStopsItsJob(one, other);
            anEvacuatedMemberKeepsTheNoteUntilItsRestore(cluster, one);
            assertThat(records(one)).isEmpty();
        }
    }

    private static void exactlyOneOfTwoBegins(ServerApi one, ServerApi other) {
        var leases = List.of(lease(one, MOVE), lease(other, MOVE));
        var attempts = leases.stream().map(lease -> begin(lease, Progress.NONE)).toList();

        assertThat(attempts.stream().map(CompletableFuture::join))
                .containsExactlyInAnyOrder(true, false);
        leases.forEach(WorkLease::close);
    }

    private static void aBackupWaits(ServerApi one, ServerApi other) {
        var waits = new AtomicBoolean();
        var progress =
                new Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        waits.set(true);
                    }

                    @Override
                    public void tell(Object row, PlanSheet.State state) {
                        // not shown
                    }
                };
        try (var backup = lease(other, MOVE.as(Kind.BACKUP))) {
            CompletableFuture<Boolean> begun;
            try (var move = lease(one, MOVE)) {
                assertThat(move.acquire(Progress.NONE)).isEmpty();
                begun = begin(backup, progress);
                await().atMost(Duration.ofMinutes(1)).untilTrue(waits);
                assertThat(begun).isNotDone();
            }
            assertThat(begun.join()).isTrue();
        }
    }

    private static void aReleasedRecordStopsItsJob(ServerApi one, ServerApi other) {
        try (var lease = lease(one, MOVE)) {
            assertThat(lease.acquire(Progress.NONE)).isEmpty();
            var first = records(other).getFirst();
            lease.renew();
            assertThat(records(other).getFirst().until()).isAfter(first.until());
            assertThat(lease.guard(Progress.NONE).isStopped()).isFalse();

            other.profiles().delete(Project.DEFAULT, first.profileName());
            lease.renew();

            assertThat(lease.guard(Progress.NONE).isStopped()).isTrue();
        }
    }

    private static void anEvacuatedMemberKeepsTheNoteUntilItsRestore(
            RealCluster cluster, ServerApi server) {
        try (var lease = lease(server, WorkClaim.of(Kind.EVACUATION, "m2"))) {
            assertThat(lease.acquire(Progress.NONE)).isEmpty();
            cluster.client("cluster", "evacuate", "m2", "--force");
        }
        assertThat(WorkRecord.ofMaintenance(server.members().get("m2").value()))
                .map(WorkRecord::reason)
                .contains("new memory");

        try (var lease = lease(server, WorkClaim.of(Kind.RESTORE, "m2"))) {
            assertThat(lease.acquire(Progress.NONE)).isEmpty();
            cluster.client("cluster", "restore", "m2", "--force");
        }
        assertThat(server.members().get("m2").value().config()).doesNotContainKey(WorkRecord.KEY);
    }

    private static CompletableFuture<Boolean> begin(WorkLease lease, Progress progress) {
        return CompletableFuture.supplyAsync(
                () -> lease.acquire(progress).isEmpty(), Thread::startVirtualThread);
    }

    private static WorkLease lease(ServerApi server, WorkClaim claim) {
        return new WorkLease(
                server,
                InstantSource.system(),
                claim,
                "anna",
                Consent.NONE.because("new memory"),
                false);
    }

    private static List<WorkRecord> records(ServerApi server) {
        return WorkRecords.among(server.profiles().listAll()).all();
    }
}
