package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A dialog keeps its size, and its Cancel button its place, whatever it comes to show.
@ExtendWith(Desktop.class)
@Slow
class SteadyDialogsIT {
    /// The least height in pixels of a body that scrolls.
    private static final double READABLE = 280;

    private static final List<String> DIALOGS =
            List.of(
                    "connect.add",
                    "network.create",
                    "pool.create",
                    "instance.create",
                    "image.import",
                    "profile.create",
                    "project.create",
                    "member.add",
                    "backups.do.setup",
                    "services.hosts",
                    "cluster.repair",
                    "cluster.diagnose",
                    "cluster.report");

    @TempDir private Path settings;

    @ParameterizedTest
    @CsvSource({"ENGLISH, 1440, 900", "JAPANESE, 1100, 700"})
    void nothingMovesWhileADialogIsUsed(Language language, int width, int height) throws Exception {
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            ServedSample.connect(window, server);
            var shell = window.console().shell();
            Desktop.act(() -> shell.speak(language));
            window.resize(width, height);
            var moves = new DialogMoves(window.scene());
            for (var action : DIALOGS) {
                window.run(action);
                window.awaitClickable(".dialog-footer");
                tryEachChoice(window);
                check(window, action + "-" + language);
            }

            window.act("member.evacuate", new Entity.Member("node3"));
            window.click("#plan-unfold");
            window.click("#plan-unfold");
            check(window, "evacuation-" + language);

            assertThat(moves.noted()).isEmpty();
        }
    }

    @Test
    void aWizardAndItsPlanShareOneFrame() throws Exception {
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            ServedSample.connect(window, server);
            window.run("network.create");
            window.type("#definition-name", "lan");
            var frame = boundsOf(window, ".dialog-card");
            var cancel = boundsOf(window, "#wizard-cancel");

            window.click("#wizard-next");
            assertThat(boundsOf(window, "#wizard-cancel")).isEqualTo(cancel);
            var back = boundsOf(window, "#wizard-back");
            window.click("#wizard-next");
            window.awaitClickable("#plan-cancel");

            window.photograph("steady-review");
            assertThat(boundsOf(window, ".dialog-card")).isEqualTo(frame);
            assertThat(boundsOf(window, "#plan-abandon")).isEqualTo(cancel);
            assertThat(boundsOf(window, "#plan-cancel").getMinX()).isEqualTo(back.getMinX());

            window.click("#plan-abandon");
            assertThat(window.shows(".dialog-card")).isFalse();
        }
    }

    @Test
    void aBridgeShowsWhatIsSetAndFoldsTheRest() throws Exception {
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            ServedSample.connect(window, server);
            new FormGestures(window).open(new Entity.Network("default", "incusbr0"), "addresses");
            window.photograph("bridge-form");
            assertThat(window.shows("#field-dns-domain")).isFalse();

            window.click("#form-more");

            assertThat(window.shows("#field-dns-domain")).isTrue();
        }
    }

    @Test
    void aLongErrorGetsTheRoomThatTheWindowHas() {
        try (var window = SampleConsole.usual(settings)) {
            var words = "The server said something long. ".repeat(30);
            var problem =
                    new Problem(Phrase.verbatim("Failed"), words, List.of(), Optional.empty());
            Desktop.act(() -> window.shell().explain(problem));
            window.photograph("steady-problem");
            assertThat(FxThread.ask(() -> hiddenPixels(window))).isNotPositive();
        }
    }

    private static void tryEachChoice(TestWindow window) {
        for (var node :
                FxThread.ask(() -> window.node(".dialog-card").lookupAll(".toggle-button"))) {
            Desktop.act(() -> ((ToggleButton) node).fire());
            Desktop.settle();
        }
    }

    private static void check(LiveConsole window, String name) {
        window.photograph("steady-" + name);
        assertThat(window.dialogFits()).as(name).isTrue();
        if (window.shows(".dialog-scroll") && FxThread.ask(() -> hiddenPixels(window)) > 0) {
            assertThat(boundsOf(window, ".dialog-scroll").getHeight())
                    .as(name)
                    .isGreaterThan(READABLE);
        }
        Desktop.act(window.console().shell()::closeDialog);
    }

    private static double hiddenPixels(TestWindow window) {
        var scroll = (ScrollPane) window.node(".dialog-card .dialog-scroll");
        return scroll.getContent().getLayoutBounds().getHeight() - scroll.getHeight();
    }

    private static Bounds boundsOf(TestWindow window, String selector) {
        Desktop.settle();
        var node = window.node(selector);
        return FxThread.ask(() -> node.localToScene(node.getLayoutBounds()));
    }
}
