package dev.pileus.model.instances.move;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Moves that fail on our engine. The window's `InstanceMoveIT` shows them on Incus.
@RealPileus
@RealContainers
class FailedMovesIT {
    private static final InstanceKey C1 = new InstanceKey("default", "c1");
    private static final InstanceRequest MOVE = new InstanceRequest.Move(List.of(C1), "m2");

    @Test
    void anInstanceThatCannotMoveGoesOnWhereItWas(PileusCluster cluster) throws Exception {
        cluster.client("storage", "volume", "create", "default", "data", "--target", "m1");
        cluster.launch("c1", "m1");
        cluster.client("storage", "volume", "attach", "default", "data", "c1", "data", "/mnt");
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var tied = awaitPlan(console, true);
            cluster.client("storage", "volume", "create", "default", "data", "--target", "m2");
            failsAndLeavesItRunning(tied, console, cluster);

            cluster.client("storage", "volume", "detach", "default", "data", "c1");
            var free = awaitPlan(console, false);
            cluster.killDaemon("m2");
            failsAndLeavesItRunning(free, console, cluster);
        }
    }

    /// Waits until the console sees the instance run with or without its volume, and can move it.
    private static PlannedChange awaitPlan(LiveRequests console, boolean attached) {
        var ready =
                console.awaitImage(image ->
                        image.instance(C1)
                                        .filter(instance ->
                                                instance.isRunning()
                                                        && instance.expandedDevices()
                                                                        .containsKey("data")
                                                                == attached)
                                        .isPresent()
                                && Planner.plan(MOVE, PlanFacts.of(image, "local"))
                                        .obstacles()
                                        .isEmpty());
        return Planner.plan(MOVE, PlanFacts.of(ready, "local"));
    }

    private static void failsAndLeavesItRunning(
            PlannedChange move, LiveRequests console, RealCluster cluster) {
        var outcome = console.attempt(move);
        assertThat(outcome.isDone()).isFalse();
        assertThat(said(outcome.remarks())).doesNotContain("c1 is on m2");
        assertThat(cluster.client("list", "-c", "nsL", "-f", "csv")).isEqualTo("c1,RUNNING,m1");
    }
}
