package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An instance's page in a small window, when something interferes with the work.
@RealContainers
@ExtendWith(Desktop.class)
class InstancePageIT {
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;

    @Test
    @RealIncus
    void copesWithOtherClientsAndFailures() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces())) {
            cluster.launch("web", "m1");
            cluster.client("init", "--empty", "far", "--target", "m2");
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
                window.resize(1100, 700);
                var user = new Session(cluster, window, new FormGestures(window));
                user.findsStopAndARareKey();
                user.meetsAChangeBehindADialog();
                user.learnsWhyANewInstanceDidNotStart();
                user.cannotEditOnALostMember();
                user.losesTheShellToAReadOnlyMark();
            }
        }
    }

    private record Session(RealCluster cluster, LiveConsole window, FormGestures form) {
        void findsStopAndARareKey() {
            window.click("#nav-instances");
            Desktop.act(() -> window.console().shell().selection().select(WEB));
            window.awaitClickable("#do-instance-stop");
            window.photographInAllLooks("small-inspector");
            for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
                Desktop.act(() -> window.console().shell().speak(language));
                window.assertNothingCut(".root");
            }
            window.click("#search");
            window.type("#search", "web");
            window.awaitShown(
                    "the key",
                    () -> {
                        window.type("#search", "");
                        window.type("#search", "web hugepages.1GB");
                        window.robot().push(KeyCode.ENTER);
                        return window.shows("#form-search");
                    });
            window.awaitClickable("#field-limits-hugepages-1GB");
        }

        void meetsAChangeBehindADialog() {
            form.open(WEB, "resources");
            Desktop.act(() -> ((ButtonBase) window.node("#device-resize-root")).fire());
            window.type("#device-option-size", "2 GiB");
            cluster.client("config", "device", "override", "web", "root", "size=3GiB");
            window.awaitSaid("3GiB");
            window.click("#wizard-next");
            window.awaitSaid("while you were editing: root.");
            window.photograph("small-conflict");
            assertThat(window.node("#form-save").isDisabled()).isTrue();
            window.click("#form-theirs");
        }

        void learnsWhyANewInstanceDidNotStart() {
            window.run("instance.create");
            window.type("#instance-name", "broken");
            window.type("#instance-image", RealCluster.IMAGE);
            window.type("#instance-settings", "raw.lxc=lxc.init.cmd=/missing");
            window.click("#wizard-next");
            window.awaitNotice("Failed to exec \"/missing\"");
            window.photograph("small-failed-start");
            window.dismissNotices();
        }

        void cannotEditOnALostMember() {
            form.open(new Entity.Instance("default", "far"), "resources");
            cluster.killDaemon("m2");
            window.refresh();
            window.awaitSaid("The configuration of far is not available.");
            window.photograph("small-member-down");
            assertThat(window.saidIn("#field-limits-memory-row"))
                    .noneMatch(text -> text.contains("at once"));
            assertThat(window.node("#device-add").isDisabled()).isTrue();
            window.dismissNotices();
        }

        void losesTheShellToAReadOnlyMark() {
            form.open(WEB, "resources");
            window.openTab("terminal");
            ShownTerminal.in(window.scene()).type("true\n");
            window.act("instance.terminal", WEB);
            var detached =
                    ShownTerminal.in(FxThread.ask(() -> Window.getWindows().getLast().getScene()));
            Desktop.act(() -> window.scene().getWindow().requestFocus());
            Desktop.act(() -> detached.canvas().getScene().getWindow().setX(5000));
            window.run("connect.mark");
            window.click("#mark-read-only");
            window.click("#wizard-next");
            window.awaitSaid("This connection is marked read-only");
            assertThat(FxThread.ask(() -> detached.canvas().getScene() == null)).isTrue();
            window.photograph("small-read-only");
            window.openTab("configuration");
            assertThat(window.node("#device-add").isDisabled()).isTrue();
        }
    }
}
