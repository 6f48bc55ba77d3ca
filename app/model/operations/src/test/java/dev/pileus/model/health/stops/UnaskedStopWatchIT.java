package dev.pileus.model.health.stops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stops instances in every way, and expects that only the stops without a request are kept.
class UnaskedStopWatchIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(3);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir private Path folder;

    @Test
    @RealIncus
    void onIncus() throws InterruptedException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            tellsACrashFromAStop(cluster);
        }
    }

    @Test
    @RealIncus6
    void onIncus6() throws InterruptedException {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            tellsACrashFromAStop(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws InterruptedException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            tellsACrashFromAStop(cluster);
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void onOurEngine() throws InterruptedException {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            tellsACrashFromAStop(cluster);
        }
    }

    private void tellsACrashFromAStop(RealCluster cluster) throws InterruptedException {
        List.of("asked", "forced", "restarted", "rebooted")
                .forEach(name -> cluster.launch(name, "m2"));
        cluster.launch("stays", "m3", "-c", "cluster.evacuate=stop");
        cluster.launch("moves", "m3");
        var file = new UnaskedStopFile(folder.resolve("stops.json"));
        var time = InstantSource.system();
        try (var api = Peers.overHttps(cluster, "m1");
                var live = LiveCluster.open(new ClientSource(api), Intervals.standard(), time);
                var _ = new UnaskedStopWatch(live, api, () -> file, time)) {
            assertThat(
                            live.awaitImage(
                                    image ->
                                            image.link() instanceof Link.Connected link
                                                    && link.live(),
                                    PATIENCE))
                    .isTrue();
            cluster.client("stop", "asked");
            cluster.client("stop", "--force", "forced");
            cluster.client("restart", "restarted");
            cluster.client(
                    "exec",
                    "rebooted",
                    "--",
                    "sh",
                    "-c",
                    "setsid sh -c 'sleep 1; reboot -f' <&- >&- 2>&- &");
            cluster.client("cluster", "evacuate", "--force", "m3");
            crash(cluster, "mail");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(names(file)).containsExactly("mail"));
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(findings(live.image())).containsExactly("mail"));

            cluster.client("stop", "--all");
            crash(cluster, "last");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(names(file)).containsExactly("mail", "last"));

            cluster.client("start", "mail");
            cluster.client("stop", "mail");
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(findings(live.image())).containsExactly("last"));
        }
    }

    /// Launches a container and kills its init. The watch judges stops in order, so it has judged
    /// all earlier ones when it has kept this one.
    private static void crash(RealCluster cluster, String name) {
        cluster.launch(name, "m2");
        Command.of("kill", "-KILL", cluster.client("list", name, "-f", "csv", "-c", "p")).output();
    }

    private static List<String> names(UnaskedStopFile file) {
        return file.read().stream().map(stop -> stop.instance().name()).toList();
    }

    private static List<String> findings(ClusterImage image) {
        return HealthChecks.evaluate(image, HealthSurvey.NONE, Instant.now()).findings().stream()
                .filter(finding -> finding.code() == CheckCode.STOPPED_ITSELF)
                .map(Finding::subject)
                .toList();
    }
}
