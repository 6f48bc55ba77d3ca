package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Takes a pool's directory away from a running daemon, which raises no warning.
class LostPoolIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    @RealIncus
    void onIncus(@OwnCluster IncusCluster cluster) throws Exception {
        isAnErrorUntilItReturns(cluster);
    }

    @Test
    @RealIncus6
    void onIncus6(@OwnCluster Incus6Cluster cluster) throws Exception {
        isAnErrorUntilItReturns(cluster);
    }

    @Test
    @RealLxd
    void onLxd(@OwnCluster LxdCluster cluster) throws Exception {
        isAnErrorUntilItReturns(cluster);
    }

    @Test
    @RealPileus
    void onOurEngine(@OwnCluster PileusCluster cluster) throws Exception {
        isAnErrorUntilItReturns(cluster);
    }

    private static void isAnErrorUntilItReturns(RealCluster cluster) throws Exception {
        cluster.launch("web", "m2");
        var pool = cluster.member("m2").stateDir().resolve("storage-pools/default");
        var aside = Files.move(pool, pool.resolveSibling("aside"));

        var image = read(cluster);
        assertThat(findings(image))
                .singleElement()
                .asString()
                .startsWith("Pool default is unavailable on m2");
        assertThat(restartObstacles(image)).isNotEmpty();

        Files.move(aside, pool);
        image = read(cluster);
        assertThat(findings(image)).isEmpty();
        assertThat(restartObstacles(image)).isEmpty();
    }

    private static List<Remark> restartObstacles(ClusterImage image) {
        var request = InstanceRequest.ChangePower.of(Power.RESTART, image.instances(), false);
        return Planner.plan(request, PlanFacts.of(image, "")).obstacles();
    }

    private static List<String> findings(ClusterImage image) {
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt()).findings().stream()
                .filter(finding -> finding.code() == CheckCode.HALF_CREATED)
                .map(finding -> messages.text(finding.message()))
                .toList();
    }

    private static ClusterImage read(RealCluster cluster) throws InterruptedException {
        try (var api = Peers.overHttps(cluster, "m1")) {
            return FreshImage.read(api, HealthChecks.PARTS, TIMEOUT, InstantSource.system());
        }
    }
}
