package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.base.Retry;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.GateProxy;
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
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Drags members of real clusters into maintenance and back, and looks at what the servers say.
@ExtendWith(Desktop.class)
class MaintenanceIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String TRAY = "#maintenance-tray";

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    @RealIncus
    @Slow
    void evacuatesAndRestoresByDragOnIncus(IncusCluster incus) throws Exception {
        evacuatesAndRestoresTheThird(incus);
    }

    @Test
    @RealContainers
    @RealPileus
    @DefaultRun
    void evacuatesAndRestoresByDragOnPileus(PileusCluster pileus) throws Exception {
        evacuatesAndRestoresTheThird(pileus);
    }

    private void evacuatesAndRestoresTheThird(RealCluster cluster) throws Exception {
        cluster.tidy();
        // m1 holds so few that both instances of m3 go there, however fast the server is
        cluster.launch("c1", "m1");
        for (var name : List.of("c2", "c3", "c4")) {
            cluster.launch(name, "m2");
        }
        for (var name : List.of("c5", "c6")) {
            cluster.launch(name, "m3");
        }
        evacuatesAndRestores(cluster, "m3", "incus cluster evacuate m3");
    }

    @Test
    @RealLxd
    void evacuatesAndRestoresByDragOnLxd(LxdCluster lxd) throws Exception {
        lxd.tidy();
        for (int i = 1; i <= 4; i++) {
            lxd.launch("c" + i, "m" + (i % 2 + 1));
        }
        evacuatesAndRestores(lxd, "m2", "lxc cluster evacuate m2");
    }

    private void evacuatesAndRestores(RealCluster cluster, String member, String command)
            throws Exception {
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"));
            var before = cluster.client("list", "-c", "nsL", "-f", "csv");
            var planned =
                    targets(
                            window.image(),
                            EvacuationForecast.of(
                                    window.image(), member, EvacuationMode.AUTOMATIC));

            hold("#card-" + member, window);
            robot.moveTo(window.middleOf(TRAY));
            Desktop.photograph(window.scene(), "dragging-" + cluster.getClass().getSimpleName());
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();

            Desktop.photograph(window.scene(), "plan-" + cluster.getClass().getSimpleName());
            assertThat(text("#plan-commands", window)).isEqualTo(command);
            window.click("#plan-unfold");
            assertThat(window.cutTexts("#plan-dialog")).isEmpty();
            window.click("#plan-unfold");
            robot.clickOn("#plan-run");
            assertThat(window.shows("#plan-dialog")).isFalse();
            await("progress")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> works(window, "Evacuating " + member));
            finish(window, member, MemberStatus.EVACUATED);
            Desktop.photograph(window.scene(), "evacuated-" + cluster.getClass().getSimpleName());
            assertThat(locations(window.image())).isEqualTo(planned);
            robot.clickOn("Restore");
            Desktop.settle();
            assertThat(window.says("Restore " + member)).isTrue();
            window.click("#plan-cancel");
            window.dismissNotices();

            hold("#card-" + member, window);
            robot.moveTo(window.middleOf("#card-m1"));
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();
            robot.clickOn("#plan-run");
            finish(window, member, MemberStatus.ONLINE);
            Desktop.photograph(window.scene(), "restored-" + cluster.getClass().getSimpleName());
            showsTheDowntimes(window, "downtimes-" + cluster.getClass().getSimpleName());
            assertThat(cluster.client("list", "-c", "nsL", "-f", "csv")).isEqualTo(before);
        }
    }

    private void showsTheDowntimes(LiveConsole window, String picture) {
        robot.clickOn("Details");
        window.awaitSaid("Downtime: ");
        Desktop.photograph(window.scene(), picture);
        assertThat(window.says("✓ down ")).isTrue();
        window.click("#plan-cancel");
    }

    /// Incus 6.0 gives up when the placement of an instance fails, and leaves it stopped.
    @Test
    @RealIncus6
    void saysWhatAFailedEvacuationLeftStoppedAndStartsItAgain(Incus6Cluster incus)
            throws Exception {
        incus.tidy();
        incus.launch("stuck", "m3");
        incus.client(
                "config",
                "set",
                "instances.placement.scriptlet=def instance_placement(request, candidate_members): fail('full')");
        try (var window = new LiveConsole(settings)) {
            window.connect(incus.socket("m1"));
            hold("#card-m3", window);
            robot.moveTo(window.middleOf(TRAY));
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();
            Desktop.photograph(window.scene(), "plan-nowhere");
            robot.clickOn("#plan-run");
            finish(window, "m3", MemberStatus.ONLINE);
            window.awaitSaid("Should run");
            Desktop.photograph(window.scene(), "evacuation-failed");
            assertThat(incus.client("list", "-c", "nsL", "-f", "csv"))
                    .isEqualToIgnoringWhitespace("stuck,STOPPED,m3");

            robot.clickOn("Start it again");
            await("the instance runs again")
                    .atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(incus.client("list", "-c", "nsL", "-f", "csv"))
                                    .isEqualToIgnoringWhitespace("stuck,RUNNING,m3"));
        } finally {
            incus.client("config", "unset", "instances.placement.scriptlet");
        }
    }

    @Test
    @RealIncus
    void changesNothingOnEscOrADropElsewhere(IncusCluster incus) throws Exception {
        incus.tidy();
        incus.launch("still", "m2");
        try (var window = new LiveConsole(settings)) {
            window.connect(incus.socket("m1"));
            var before = incus.client("cluster", "list", "-f", "csv");

            hold("#card-m2", window);
            robot.moveTo(window.middleOf(TRAY));
            robot.press(KeyCode.ESCAPE).release(KeyCode.ESCAPE);
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();
            assertThat(window.shows("#plan-dialog")).isFalse();

            hold("#card-m2", window);
            robot.moveTo(window.middleOf("#card-m1"));
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();
            assertThat(window.shows("#plan-dialog")).isFalse();
            assertThat(incus.client("cluster", "list", "-f", "csv")).isEqualTo(before);
        }
    }

    @Test
    @RealIncus
    @Slow
    void showsTheMembersAndLetsAPlanWaitWhileTheInstancesTakeLong(IncusCluster incus)
            throws Exception {
        incus.tidy();
        incus.launch("late", "m2");
        var socket = settings.resolve("slow");
        try (var slow = new GateProxy(socket, incus.socket("m1"));
                var window = new LiveConsole(settings)) {
            slow.rewriteAnswers(MaintenanceIT::delayListing);
            window.connect(socket, _ -> true);
            window.awaitSaid("Reading the instances…");

            hold("#card-m2", window);
            robot.moveTo(window.middleOf(TRAY));
            robot.release(MouseButton.PRIMARY);
            window.awaitSaid("Still reading the instances.");
            window.photograph("plan-slow-server");
            assertThat(window.shows("#plan-waiting")).isTrue();
            assertThat(window.shows("#plan-dialog .tone-danger")).isFalse();
            assertThat(FxThread.ask(() -> window.node("#plan-run").isDisabled())).isTrue();

            window.awaitClickable("#plan-run");
            assertThat(window.saidIn("#plan-dialog").toString()).contains("late");
        }
    }

    private static String delayListing(String answer) {
        if (answer.contains("\"metadata\":[{") && answer.contains("volatile.base_image")) {
            Retry.pause(Duration.ofSeconds(30));
        }
        return answer;
    }

    /// Presses a card and begins to drag it.
    private void hold(String selector, LiveConsole window) {
        var middle = window.middleOf(selector + " .member-name");
        robot.moveTo(middle).press(MouseButton.PRIMARY);
        robot.moveTo(middle.add(12, 12));
        Desktop.settle();
    }

    private static String text(String selector, LiveConsole window) {
        return FxThread.ask(() -> ((Labeled) window.node(selector)).getText());
    }

    private static boolean hasCondition(ClusterImage image, String member, MemberStatus wanted) {
        return image.member(member).filter(one -> one.condition() == wanted).isPresent();
    }

    /// Waits until a notice tells how it ended and the map shows it.
    private static void finish(LiveConsole window, String member, MemberStatus wanted) {
        await("the outcome of the plan").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
        window.awaitImage(
                member + " is " + wanted, TIMEOUT, image -> hasCondition(image, member, wanted));
    }

    /// Where every instance will be: planned targets over present places.
    private static Map<String, String> targets(ClusterImage image, EvacuationForecast plan) {
        var targets = locations(image);
        for (var one : plan.instances()) {
            if (one.destination() instanceof Destination.MovesTo(var target)) {
                targets.put(one.instance(), target);
            }
        }
        return targets;
    }

    private static Map<String, String> locations(ClusterImage image) {
        var locations = new TreeMap<String, String>();
        image.instances().forEach(one -> locations.put(one.name(), one.location()));
        return locations;
    }

    /// Whether the activity pane shows work of that title.
    private static boolean works(LiveConsole window, String title) {
        return FxThread.ask(() -> {
            var messages = window.console().shell().messages().get();
            return window.console().activity().plans().stream()
                    .anyMatch(work -> messages.text(work.title()).equals(title));
        });
    }
}
