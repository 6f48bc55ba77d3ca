package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.Surveyor;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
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
import java.util.Map;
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
        var pool = cluster.member("m2").stateDir().resolve("storage-pools/default");
        var aside = Files.move(pool, pool.resolveSibling("aside"));

        assertThat(findings(cluster))
                .singleElement()
                .asString()
                .startsWith("Pool default is unavailable on m2");

        Files.move(aside, pool);
        assertThat(findings(cluster)).isEmpty();
    }

    private static List<String> findings(RealCluster cluster) throws InterruptedException {
        var time = InstantSource.system();
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        try (var api = Peers.overHttps(cluster, "m1")) {
            var image = FreshImage.read(api, HealthChecks.PARTS, TIMEOUT, time);
            var facts = new Surveyor(api, TIMEOUT, time).members(image, image.memberNames());
            var survey = new HealthSurvey(facts, Map.of());
            return HealthChecks.evaluate(image, survey, image.takenAt()).findings().stream()
                    .filter(finding -> finding.code() == CheckCode.HALF_CREATED)
                    .map(finding -> messages.text(finding.message()))
                    .toList();
        }
    }
}
