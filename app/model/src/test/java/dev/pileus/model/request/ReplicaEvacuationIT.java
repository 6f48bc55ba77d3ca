package dev.pileus.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.model.internal.readback.ResultReport;
import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.store.Peers;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import org.junit.jupiter.api.Test;

/// Evacuates the replicas on one member, and restores it with the stock client.
class ReplicaEvacuationIT {
    private static final String RULE = "user.pileus.apart=db";
    private static final MemberRequest.Evacuate EVACUATE =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);

    @Test
    @RealIncus
    void onIncus(@OwnCluster IncusCluster cluster) throws InterruptedException {
        evacuateAndRestore(cluster);
    }

    @Test
    @RealLxd
    void onLxd(@OwnCluster({"m1", "m2", "m3"}) LxdCluster cluster) throws InterruptedException {
        evacuateAndRestore(cluster);
    }

    @Test
    @RealPileus
    void onPileus(@OwnCluster PileusCluster cluster) throws InterruptedException {
        evacuateAndRestore(cluster);
    }

    private static void evacuateAndRestore(RealCluster cluster) throws InterruptedException {
        cluster.launch(
                "db1",
                "m1",
                "-c",
                RULE,
                "-c",
                "user.pileus.readiness.command=false",
                "-c",
                "user.pileus.readiness.timeout=1");
        cluster.launch("db2", "m1", "-c", RULE, "-c", "user.pileus.readiness.command=true");
        cluster.launch("db3", "m1", "-c", RULE);
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            awaitRunning(console, "m1");
            var halted = console.attempt(console.plan(EVACUATE));
            assertThat(halted.isDone()).isFalse();
            assertThat(LiveRequests.said(halted.remarks()))
                    .contains("db1 is not ready after its move");
            assertThat(instances(cluster))
                    .isEqualTo("db1,RUNNING,m2\ndb2,RUNNING,m1\ndb3,RUNNING,m1");

            // The server would send db2 to m2, which is no fuller than m3 and comes first.
            cluster.launch("other", "m3");
            console.awaitImage(image -> image.instances().size() == 4);
            awaitRunning(console, "m2");
            var evacuated = console.run(EVACUATE);
            assertThat(ResultReport.in(evacuated.remarks()).orElseThrow().isAsPlanned()).isTrue();
            assertThat(instances(cluster))
                    .isEqualTo("db1,RUNNING,m2\ndb2,RUNNING,m3\ndb3,RUNNING,m2");
        }
        cluster.client("cluster", "restore", "--force", "m1");
        assertThat(instances(cluster)).isEqualTo("db1,RUNNING,m1\ndb2,RUNNING,m1\ndb3,RUNNING,m1");
        assertThat(cluster.client("config", "get", "db2", Instance.EVACUATE_ORIGIN)).isEmpty();
    }

    private static void awaitRunning(LiveRequests console, String firstOn) {
        console.awaitImage(image ->
                image.instancesOn(firstOn).stream().anyMatch(one -> one.name().equals("db1"))
                        && image.instances().stream().allMatch(Instance::isRunning)
                        && image.operations().stream()
                                .allMatch(one ->
                                        one.isFinished()
                                                || one.operationClass()
                                                        .equals(Operation.CLASS_TOKEN)));
    }

    private static String instances(RealCluster cluster) {
        return cluster.client("list", "db", "-f", "csv", "-c", "nsL");
    }
}
