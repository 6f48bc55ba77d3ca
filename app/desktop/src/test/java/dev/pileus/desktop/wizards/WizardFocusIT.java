package dev.pileus.desktop.wizards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Where the keyboard is in a wizard whose page has nothing to type, only something to choose.
@ExtendWith(Desktop.class)
class WizardFocusIT {
    @TempDir private Path settings;
    private final List<String> finished = new ArrayList<>();

    @Test
    void beginsOnTheButtonThatLeadsOnEvenBeforeThePageIsDrawn() {
        try (var console = SampleConsole.usual(settings)) {
            var focused = new CompletableFuture<String>();
            // after a frame: the next one comes only when all that is asked here is done
            Desktop.act(() ->
                    afterFrame(
                            console.scene(),
                            () -> {
                                openWizard(console);
                                FxThread.later(() ->
                                        focused.complete(console.scene().getFocusOwner().getId()));
                            }));
            assertThat(focused).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("wizard-next");
        }
    }

    private static void afterFrame(Scene scene, Runnable task) {
        scene.addPostLayoutPulseListener(
                new Runnable() {
                    @Override
                    public void run() {
                        scene.removePostLayoutPulseListener(this);
                        task.run();
                    }
                });
        Platform.requestNextPulse();
    }

    @Test
    void enterGoesOnFromAChoice() {
        try (var console = SampleConsole.usual(settings)) {
            openWizard(console);
            Desktop.settle();
            console.robot().clickOn("#b").push(KeyCode.ENTER);
            Desktop.settle();
            assertThat(finished).containsExactly("b");
        }
    }

    private void openWizard(SampleConsole console) {
        Desktop.act(() ->
                WizardDialog.open(console.shell(), new Lifetime(), _ -> new Choosing(finished)));
    }

    private static final class Choosing extends FormWorkflow {
        private final ObjectProperty<String> chosen = new SimpleObjectProperty<>("a");
        private final List<String> finished;

        Choosing(List<String> finished) {
            super(new Tasks(), Phrase.verbatim("Choose"), Phrase.verbatim("Go on"));
            this.finished = finished;
        }

        @Override
        protected void fill(Form form) {
            form.choice(
                    chosen,
                    Stream.of("a", "b")
                            .map(each ->
                                    new Choice<>(each, each, Phrase.verbatim(each), form.part()))
                            .toList());
        }

        @Override
        protected boolean isComplete() {
            return true;
        }

        @Override
        protected void finish() {
            finished.add(chosen.get());
        }
    }
}
