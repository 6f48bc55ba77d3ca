package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.ChoiceWorkflow;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.TextField;
import javafx.stage.WindowEvent;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Neither another cluster nor the end of the program cuts work off without a question.
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class UnfinishedWorkIT {
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;

    @Test
    void asksBeforeAnUnsavedTextIsLost(PileusCluster pileus) throws Exception {
        try (var window = LiveConsole.on(pileus, settings, ClusterImage::isRead)) {
            window.clickCard("m2");
            window.openTab("config");
            var text = (CodeArea) window.node("#config-text");
            await().atMost(Duration.ofMinutes(1)).until(() -> FxThread.ask(text::getLength) > 0);
            Desktop.act(() -> text.appendText("# a note"));

            window.run("connect.add");
            window.awaitSaid("Changes to the configuration of m2 have not been applied.");
            window.click("#unfinished-stay");
            window.run("profile.create");
            window.type("#creation-name", "kept");
            requestClose(window);
            window.click("#unfinished-stay");
            assertThat(((TextField) window.node("#creation-name")).getText()).isEqualTo("kept");
            requestClose(window);
            window.photograph("unfinished-work");
            assertThat(window.scene().getWindow().isShowing()).isTrue();

            window.click("#unfinished-leave");
            assertThat(window.scene().getWindow().isShowing()).isFalse();
        }
    }

    @Test
    void aWizardThatEndsBehindTheQuestionDoesNotComeBack() {
        try (var window = SampleConsole.usual(settings)) {
            var shell = window.shell();
            var wizard = new Lifetime();
            var text = Phrase.verbatim("Text");
            Desktop.act(() -> {
                shell.unfinished().add(text, () -> true, new Lifetime());
                WizardDialog.open(
                        shell,
                        wizard,
                        _ -> new ChoiceWorkflow(new Tasks(), text, text, text, List.of(), _ -> {}));
                shell.unfinished().beforeSwitching(() -> {});
                wizard.close();
            });

            window.click("#unfinished-stay");

            assertThat(window.shows("#wizard")).isFalse();
        }
    }

    @Test
    void asksWhileAPlanRuns(PileusCluster pileus) throws Exception {
        pileus.tidy();
        pileus.launch("web", "m1");
        try (var window = LiveConsole.on(pileus, settings, image -> !image.instances().isEmpty())) {
            window.act("instance.freeze", WEB);
            try (var _ = pileus.pause("m1")) {
                window.click("#plan-run");
                requestClose(window);
                window.awaitSaid("the remaining steps will not be carried out.");
            }
            window.click("#unfinished-stay");
            window.awaitNotice("web");

            requestClose(window);
            assertThat(window.scene().getWindow().isShowing()).isFalse();
        }
    }

    private static void requestClose(LiveConsole window) {
        var stage = window.scene().getWindow();
        Desktop.act(
                () -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)));
    }
}
