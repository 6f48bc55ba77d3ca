package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Compares the forecast of who gets a removed member's vote with what the servers do.
class RemovedVoteIT {
    private static final ClusterOptions RACKS =
            ClusterOptions.size(5)
                    .failureDomain("m1", "rack1")
                    .failureDomain("m2", "rack2")
                    .failureDomain("m3", "rack3")
                    .failureDomain("m4", "rack3")
                    .failureDomain("m5", "rack1");

    @Test
    @RealIncus
    void incus7CrowdsARack() throws InterruptedException {
        try (var cluster = IncusCluster.start(RACKS)) {
            removeThirdVoter(cluster, "m5");
        }
    }

    @Test
    @RealIncus6
    void incus6KeepsTheVotesApart() throws InterruptedException {
        try (var cluster = Incus6Cluster.start(RACKS)) {
            removeThirdVoter(cluster, "m4");
        }
    }

    private static void removeThirdVoter(RealCluster cluster, String successor)
            throws InterruptedException {
        try (var server = Peers.overSocket(cluster, "m1")) {
            var image =
                    FreshImage.read(
                            server,
                            EnumSet.allOf(UnreadPart.Part.class),
                            Duration.ofSeconds(60),
                            InstantSource.system());
            var forecast = RemovalForecast.of(image, "m3", Optional.empty(), "");
            assertThat(forecast.votes().successor()).contains(successor);
        }

        cluster.client("cluster", "remove", "m3");

        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.clusterMember(successor).isVoter());
    }
}
