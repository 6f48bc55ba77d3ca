package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the window says after a change, its undo or its failure.
@ExtendWith(Desktop.class)
@RealIncus
class OutcomesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void anUndoSurvivesItsCancelledDialogAndSaysWhatItDid(IncusCluster incus) throws Exception {
        incus.launch("web", "m1");
        try (var window = LiveConsole.on(incus, settings, image -> image.instances().size() == 1)) {
            window.click("#nav-instances");
            robot.push(KeyCode.DOWN).push(KeyCode.M);
            window.choose("#move-target", "m2");
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitNotice("web is on m2.");
            window.awaitImage(
                    "web runs on m2",
                    TIMEOUT,
                    image -> image.instancesOn("m2").stream().anyMatch(Instance::isRunning));

            robot.push(KeyCode.SHORTCUT, KeyCode.Z);
            window.click("#plan-cancel");
            robot.push(KeyCode.SHORTCUT, KeyCode.Z);
            window.click("#plan-run");

            window.awaitNotice("Undone. web is on m1.");
            assertThat(window.notices()).containsExactly("Undone. web is on m1.");
            assertThat(incus.client("list", "-c", "L", "-f", "csv").strip()).isEqualTo("m1");
        }
    }

    @Test
    void aFailureShowsTheReasonFirstAndTheRequestInItsDetails(IncusCluster incus) throws Exception {
        try (var window = LiveConsole.on(incus, settings, image -> !image.groups().isEmpty())) {
            window.click("#nav-groups");
            window.click("#table-add");
            window.type("#group-name", "gpu");
            incus.client("cluster", "group", "create", "gpu");
            var shell = window.console().shell();
            var alerts = new CopyOnWriteArrayList<String>();
            Desktop.act(() -> {
                shell.alerts()
                        .deliverTo(alert ->
                                alerts.add(shell.messages().get().text(alert.sentences())));
                shell.alerts().foreground().set(false);
            });
            window.click("#wizard-next");

            window.awaitNotice("The group “gpu” was not created.");
            assertThat(window.notices().getFirst())
                    .contains("already exists")
                    .doesNotContain("POST");
            window.photograph("failure-notice");
            robot.clickOn("Details");
            window.awaitSaid("POST /1.0/cluster/groups · unix:");
            window.photograph("failure-details");
            window.awaitShown(
                    "an alert", () -> alerts.toString().contains("“gpu” was not created"));
        }
    }
}
