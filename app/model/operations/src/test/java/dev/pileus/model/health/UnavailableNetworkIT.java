package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.health.watch.HealthWatch;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Incus reports a network that one member cannot start, without naming the network.
@RealIncus
class UnavailableNetworkIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void namesTheNetworkAndTheMemberThatLostItsParent(@TempDir Path folder)
            throws InterruptedException {
        var link = "hl" + ProcessHandle.current().pid();
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var api = Peers.overHttps(cluster, "m1")) {
            for (var member : List.of("m1", "m2")) {
                Command.of("ip", "link", "add", link + member, "type", "bridge").output();
                cluster.client(
                        "network",
                        "create",
                        "lan",
                        "--type=physical",
                        "parent=" + link + member,
                        "--target",
                        member);
            }
            cluster.client("network", "create", "lan", "--type=physical");
            cluster.stopDaemon("m2");
            Command.of("ip", "link", "delete", link + "m2").output();
            cluster.startDaemon("m2");
            cluster.awaitOnline(); // an offline member is not asked which network it lacks
            await().atMost(PATIENCE)
                    .until(() ->
                            api.warnings().list().stream()
                                    .anyMatch(one -> one.type().equals("Network unavailable")));

            var time = InstantSource.system();
            var image = FreshImage.read(api, HealthChecks.PARTS, PATIENCE, time);
            assertThat(
                            HealthChecks.check(api, image, new CephSurvey.Unasked(), time)
                                    .findings(Severity.ERROR))
                    .filteredOn(one -> one.code() == CheckCode.HALF_CREATED)
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.subject()).isEqualTo("network@m2");
                        assertThat(HealthScene.said(one.message())).contains("lan", " m2");
                    });

            var watched = new CopyOnWriteArrayList<String>();
            Consumer<HealthState> listener =
                    state -> {
                        if (state instanceof HealthState.Checked(var report, _, _)) {
                            report.findings()
                                    .forEach(one -> watched.add(HealthScene.said(one.headline())));
                        }
                    };
            var mutes = new MuteBook(folder.resolve("mutes.json"));
            try (var _ =
                    HealthWatch.start(
                            api, _ -> new CephSurvey.Unasked(), image, mutes, time, listener)) {
                await().atMost(PATIENCE)
                        .until(() ->
                                watched.stream()
                                        .anyMatch(said ->
                                                said.startsWith("Network lan is unavailable on ")));
            }
        } finally {
            Command.of("ip", "link", "delete", link + "m1").run();
            Command.of("ip", "link", "delete", link + "m2").run();
        }
    }
}
