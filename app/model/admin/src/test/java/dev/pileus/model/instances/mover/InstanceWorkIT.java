package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

@RealIncus
class InstanceWorkIT {
    /// The hook prolongs the server's clean-up, during which it refuses every change.
    @Test
    void setsAKeyOfAContainerWhoseInitHasJustExited(IncusCluster cluster) {
        cluster.launch("app", "m1", "-c", "raw.lxc=lxc.hook.post-stop=/bin/sleep 8");
        try (var api = Peers.overHttps(cluster, "m1")) {
            var init = cluster.client("list", "app", "-f", "csv", "-c", "p");
            Command.of("kill", "-KILL", init).output();
            await().atMost(Duration.ofMinutes(1)).until(() -> isRefusedAsBusy(cluster));

            new InstanceWork(StepContext.detached(api))
                    .set(new InstanceKey("default", "app"), _ -> Map.of("user.moved", "yes"));
        }

        assertThat(cluster.client("config", "get", "app", "user.moved")).isEqualTo("yes");
    }

    private static boolean isRefusedAsBusy(IncusCluster cluster) {
        try {
            cluster.client("config", "set", "app", "user.probe=1");
            return false;
        } catch (RuntimeException refused) {
            return refused.toString().contains("is busy");
        }
    }
}
