package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/// Compares the finding with the event mode that the server reports.
class RoleInactiveIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    @RealIncus
    void onIncus() throws InterruptedException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            needsTwoHubs(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws InterruptedException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(2))) {
            needsTwoHubs(cluster);
        }
    }

    private static void needsTwoHubs(RealCluster cluster) throws InterruptedException {
        cluster.client("cluster", "role", "add", "m1", "event-hub");
        cluster.awaitHeartbeats();
        assertThat(cluster.client("info")).contains("server_event_mode: full-mesh");
        assertThat(outcome(cluster)).isEqualTo("warning event-hub");

        cluster.client("cluster", "role", "add", "m2", "event-hub");
        await().atMost(PATIENCE)
                .until(() -> cluster.client("info").contains("server_event_mode: hub-server"));
        assertThat(outcome(cluster)).isEqualTo("passed");
    }

    private static String outcome(RealCluster cluster) throws InterruptedException {
        try (var api = Peers.overSocket(cluster, "m1")) {
            var image = FreshImage.read(api, HealthChecks.PARTS, PATIENCE, InstantSource.system());
            return HealthScene.outcome(
                    HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt()),
                    "ROLE_INACTIVE");
        }
    }
}
