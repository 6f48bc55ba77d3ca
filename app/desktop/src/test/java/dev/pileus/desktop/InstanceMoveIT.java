package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Instances get other members in the hands of a user, or stay where they are and go on.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class InstanceMoveIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void movesAnInstanceByItsDotOnIncus(IncusCluster incus) throws Exception {
        movesAnInstanceByItsDot(incus);
    }

    @Test
    @RealContainers
    void movesAnInstanceByItsDotOnPileus(PileusCluster pileus) throws Exception {
        movesAnInstanceByItsDot(pileus);
    }

    private void movesAnInstanceByItsDot(RealCluster cluster) throws Exception {
        cluster.tidy();
        var folder = Files.createDirectory(settings.resolve("data"));
        cluster.client(
                "launch",
                RealCluster.IMAGE,
                "c1",
                "--target",
                "m1",
                "-c",
                "raw.lxc=lxc.mount.entry=" + folder + " mnt none bind,create=dir 0 0");
        try (var window = open(cluster)) {
            window.awaitImage("c1", TIMEOUT, image -> !image.instances().isEmpty());
            robot.drag(dotOn(window, "m1"), pointOn(window, "m2"));
            window.awaitSaid("Move c1 to m2");
            window.awaitSaid("c1 may take up to 120 s to shut down.");
            window.photograph("move-plan");
            var summaries = activitySummaries(window);
            window.click("#plan-run");
            window.awaitNotice();
            assertThat(window.notices().getFirst()).isEqualTo("c1 is on m2.");
            assertThat(summaries)
                    .contains("Operations 1 · Events")
                    .doesNotContain("Operations 3 · Events");
            assertThat(cluster.client("list", "-c", "nsL", "-f", "csv"))
                    .isEqualToIgnoringWhitespace("c1,RUNNING,m2");

            window.dismissNotices();
            robot.drag(dotOn(window, "m2"), pointOn(window, "m1"));
            window.awaitSaid("Move c1 to m1");
            window.click("#plan-cancel");
            startsOnNeitherMember(window, cluster, folder);
            robot.drag(dotOn(window, "m1"), pointOn(window, "m2"));
            window.awaitSaid("Move c1 to m2");
            cluster.client("delete", "--force", "c1");
            window.awaitSaid("There is nothing left to be done.");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
            window.photograph("move-of-nothing-" + cluster.getClass().getSimpleName());
            Desktop.act(() -> window.console().shell().speak(Language.JAPANESE));
            assertThat(window.texts(".plan-table", ".table-cell")).contains("c1");
        }
    }

    private static List<String> activitySummaries(LiveConsole window) {
        var seen = new CopyOnWriteArrayList<String>();
        Desktop.act(() ->
                ((Label) window.node("#activity-summary"))
                        .textProperty()
                        .addListener((_, _, text) -> seen.add(text)));
        return seen;
    }

    private void startsOnNeitherMember(LiveConsole window, RealCluster cluster, Path folder)
            throws Exception {
        Files.delete(folder);
        robot.drag(dotOn(window, "m2"), pointOn(window, "m1"));
        window.awaitSaid("Move c1 to m1");
        window.click("#plan-run");
        window.awaitNotice("c1 stays on m2, and did not start there again.");
        window.dismissNotices();
        cluster.awaitStopped("c1");
        Files.createDirectory(folder);
        cluster.client("move", "c1", "--target", "m1");
        cluster.client("start", "c1");
        window.awaitImage(
                "c1 on m1",
                TIMEOUT,
                image -> image.instancesOn("m1").stream().anyMatch(Instance::isRunning));
    }

    @Test
    void anInstanceThatCannotMoveGoesOnWhereItWas(IncusCluster cluster) throws Exception {
        cluster.tidy();
        cluster.client("storage", "volume", "create", "default", "data", "--target", "m1");
        cluster.launch("c1", "m1");
        cluster.client("storage", "volume", "attach", "default", "data", "c1", "data", "/mnt");
        try (var window = open(cluster)) {
            window.awaitImage("c1", TIMEOUT, image -> !image.instances().isEmpty());
            // Incus fails half-way over files that are in the way
            var inTheWay =
                    cluster.member("m2").stateDir().resolve("storage-pools/default/containers/c1");
            Files.createDirectory(inTheWay);
            moveInVain(
                    window, cluster, "move-refused-", () -> window.awaitSaid("with volume data"));
            Files.deleteIfExists(inTheWay);
            window.dismissNotices();

            cluster.client("storage", "volume", "detach", "default", "data", "c1");
            window.awaitImage(
                    "c1 without its volume",
                    TIMEOUT,
                    image -> !image.instances().getFirst().expandedDevices().containsKey("data"));

            // only once the plan is open: the console refuses a target that it has found silent
            moveInVain(window, cluster, "move-died-", () -> cluster.killDaemon("m2"));
        } finally {
            cluster.startDaemon("m2");
            cluster.awaitOnline();
            cluster.client("delete", "--force", "c1");
            cluster.client("storage", "volume", "delete", "default", "data");
        }
    }

    private void moveInVain(
            LiveConsole window, RealCluster cluster, String picture, Runnable beforeRun) {
        robot.drag(dotOn(window, "m1"), pointOn(window, "m2"));
        window.awaitSaid("Move c1 to m2");
        beforeRun.run();
        window.click("#plan-run");
        window.awaitNotice();
        window.photograph(picture + cluster.getClass().getSimpleName());
        assertThat(window.notices().getFirst()).doesNotContain("c1 is on m2");
        assertThat(cluster.client("list", "-c", "nsL", "-f", "csv"))
                .isEqualToIgnoringWhitespace("c1,RUNNING,m1");
    }

    /// They are deleted when they stop; our own engine keeps them in an evacuation.
    @Test
    void tellsWhatAnEphemeralInstanceWouldSufferOnIncus(IncusCluster incus) throws Exception {
        doesNotMoveWhatIsEphemeral(incus);
        try (var window = open(incus)) {
            window.awaitImage("e1", TIMEOUT, image -> !image.instances().isEmpty());
            window.act("member.evacuate", new Entity.Member("m1"));
            window.awaitSaid("e1 will be deleted");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
            window.photographInAllLooks("evacuation-of-ephemeral");
            window.click("#plan-cancel");
        }
        incus.tidy();
    }

    @Test
    @RealContainers
    void keepsAnEphemeralInstanceInAnEvacuationOnPileus(PileusCluster pileus) throws Exception {
        doesNotMoveWhatIsEphemeral(pileus);
        pileus.client("cluster", "evacuate", "m1", "--force");
        assertThat(pileus.client("list", "-c", "ns", "-f", "csv"))
                .isEqualToIgnoringWhitespace("e1,RUNNING");
        pileus.tidy();
    }

    private void doesNotMoveWhatIsEphemeral(RealCluster cluster) throws Exception {
        cluster.tidy();
        cluster.launch("e1", "m1", "--ephemeral");
        try (var window = open(cluster)) {
            window.awaitImage("e1", TIMEOUT, image -> !image.instances().isEmpty());
            window.act("instance.move", new Entity.Instance("default", "e1"));
            window.awaitSaid("e1 is ephemeral");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.click("#wizard-cancel");
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(cluster, settings, image -> !image.groups().isEmpty());
    }

    /// Beside the name: no instance is there.
    private static Point2D pointOn(LiveConsole window, String member) {
        return FxThread.ask(() -> window.node("#card-" + member).localToScreen(60, 20));
    }

    private static Point2D dotOn(LiveConsole window, String member) {
        return window.middleOf("#card-" + member + " .instance-row");
    }
}
