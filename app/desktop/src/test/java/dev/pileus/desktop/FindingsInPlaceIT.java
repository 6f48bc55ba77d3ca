package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Link;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Takes a member's disk and kills a container on a real cluster, and looks at the window.
@ExtendWith(Desktop.class)
class FindingsInPlaceIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final ClusterOptions OPTIONS =
            ClusterOptions.size(3)
                    .failureDomain("m1", "rack-a")
                    .failureDomain("m2", "rack-b")
                    .failureDomain("m3", "rack-c");

    @TempDir private Path settings;

    @Test
    @RealIncus
    void showsALostDiskOnTheMemberItsInstancesAndThePool() throws Exception {
        try (var cluster = IncusCluster.start(OPTIONS);
                var window = new LiveConsole(settings)) {
            loseDisk(cluster);
            window.connect(cluster.socket("m1"));

            awaitTexts(window, "#card-m2", ".member-condition", "Pool data is unavailable");
            awaitTexts(
                    window, "#card-m2", ".instance-row .row-note", "cannot start", "cannot start");
            assertThat(window.texts("#card-m2", ".member-message"))
                    .singleElement()
                    .asString()
                    .startsWith("2 instances cannot start: db-2, files. m2 reports: ");
            window.photographInAllLooks("finding-disk-map");

            window.clickCard("m2");
            awaitTexts(window, "#findings", ".verdict-title", "Pool data is unavailable on m2");
            assertThat(window.says("Fully operational")).isFalse();
            window.photographInAllLooks("finding-disk-inspector");

            show(window, View.Place.MEMBERS);
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(window.saidIn("#table-members"))
                                    .contains("Pool data is unavailable"));
            window.photograph("finding-disk-members");

            show(window, View.Place.STORAGE);
            window.awaitSaid("Unavailable on m2");
            assertThat(window.saidIn("#pool-usage")).contains("Unavailable");
            window.photograph("finding-disk-storage");

            show(window, View.Place.INSTANCES);
            window.awaitSaid("Stopped · cannot start");
            window.photograph("finding-disk-instances");

            show(window, View.Place.HEALTH);
            window.awaitSaid("This computer has no backup of the cluster");
            assertThat(window.shows(".finding-AUTOSTART_FAILED")).isFalse();
            assertThat(window.says("1 error,")).isTrue();
            window.photographInAllLooks("finding-disk-health");
        }
    }

    /// Restarts m2 without the folder of a pool, on which two of its instances have run.
    private static void loseDisk(RealCluster cluster) throws IOException {
        for (var member : List.of("m1", "m2", "m3")) {
            var folder = Files.createDirectory(cluster.root().resolve("data-" + member));
            cluster.client(
                    "storage", "create", "data", "dir", "source=" + folder, "--target", member);
        }
        cluster.client("storage", "create", "data", "dir");
        cluster.launch("web", "m1", "-s", "data");
        for (var name : List.of("db-2", "files")) {
            cluster.client(
                    "init",
                    RealCluster.IMAGE,
                    name,
                    "-s",
                    "data",
                    "--target",
                    "m2",
                    "-c",
                    "volatile.last_state.power=RUNNING");
        }
        cluster.killDaemon("m2");
        Command.of("umount", cluster.root().resolve("m2/storage-pools/data").toString()).output();
        Files.move(cluster.root().resolve("data-m2"), cluster.root().resolve("unplugged"));
        cluster.startDaemon("m2");
        cluster.awaitOnline();
    }

    @Test
    @RealPileus
    @RealContainers
    void tellsACrashFromAStopAlsoInTheNextWindow() throws Exception {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            cluster.launch("mail", "m1");
            cluster.launch("old", "m1");
            try (var window = new LiveConsole(settings)) {
                window.connect(
                        cluster.socket("m2"),
                        image -> image.link() instanceof Link.Connected link && link.live());
                cluster.client("stop", "old");
                Command.of("kill", "-KILL", cluster.client("list", "mail", "-f", "csv", "-c", "p"))
                        .output();
                awaitCrashBesideStop(window);
                window.photographInAllLooks("finding-crash-map");
            }
            try (var window = new LiveConsole(settings)) {
                window.connect(cluster.socket("m2"));
                awaitCrashBesideStop(window);
                window.click("#card-m1 .instance-row .row-name");
                window.awaitSaid("No client asked for it.");
                window.photographInAllLooks("finding-crash-inspector");
                window.click("#findings .health-log");
                window.awaitClickable("#page-back");
                window.photograph("finding-crash-page");

                window.click("#findings .health-remedy");
                window.click("#plan-run");
                await().atMost(PATIENCE).until(() -> !window.says("No client asked for it."));
                assertThat(cluster.client("list", "mail", "-f", "csv", "-c", "s"))
                        .isEqualTo("RUNNING");
            }
        }
    }

    private static void awaitCrashBesideStop(LiveConsole window) {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(window.texts("#card-m1", ".instance-row .row-note"))
                                .satisfiesExactly(
                                        mail ->
                                                assertThat(mail)
                                                        .startsWith("stopped by itself at "),
                                        old -> assertThat(old).isEqualTo("Stopped")));
    }

    private static void awaitTexts(
            LiveConsole window, String selector, String style, String... texts) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(window.texts(selector, style)).containsExactly(texts));
    }

    private static void show(LiveConsole window, View.Place place) {
        Desktop.act(() -> {
            window.console().shell().selection().clear();
            window.console().shell().views().show(place);
        });
    }
}
