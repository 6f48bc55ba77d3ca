package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(Desktop.class)
class SmallScreenIT {
    @TempDir private Path settings;

    /// The sizes are those of a screen of 1280 by 720 points and of the smallest window, less
    /// taskbar and frame.
    @ParameterizedTest
    @CsvSource({"1264,632,en", "784,520,ja"})
    void dialogsFit(int width, int height, String language) {
        try (var console = SampleConsole.open(settings, "--lang", language)) {
            console.resize(width, height);
            var shell = console.shell();
            var problem =
                    new Problem(
                            Phrase.of("sandbox.failed"),
                            "A line\n".repeat(80),
                            List.of(),
                            Optional.of(Phrase.of("sandbox.advice")));
            Map<String, Runnable> dialogs =
                    Map.of(
                            "connect",
                            () -> shell.actions().run("connect.add"),
                            "guide",
                            () -> shell.showGuide("map.md"),
                            "problem",
                            () -> shell.explain(problem),
                            "quit",
                            () -> quitWithTerminals(shell));

            dialogs.forEach((name, open) -> {
                Desktop.act(open);
                assertThat(console.dialogFits()).as(name).isTrue();
                Desktop.act(shell::closeDialog);
            });
        }
    }

    @Test
    void theTopBarAndEveryViewStayInTheSmallestWindow() {
        try (var console = SampleConsole.open(settings)) {
            console.resize(784, 520);
            Desktop.act(() -> addMissingViews(console.shell().views()));
            Desktop.settle();

            assertThat(bounds(console, ".top-bar").getMinY()).isZero();
            assertThat(bounds(console, "#nav-settings").getMaxY()).isLessThan(520);
        }
    }

    private static void addMissingViews(Views views) {
        var model = views.all().getFirst();
        for (var place : View.Place.values()) {
            if (views.all().stream().noneMatch(view -> view.place() == place)) {
                views.add(
                        new View(
                                place, model.icon(), model.title(), model.badge(), model.content()),
                        new Lifetime());
            }
        }
    }

    private static Bounds bounds(SampleConsole console, String selector) {
        var node = console.find(selector, Node.class);
        return FxThread.ask(() -> node.localToScene(node.getLayoutBounds()));
    }

    private static void quitWithTerminals(Shell shell) {
        for (int number = 0; number < 30; number++) {
            shell.unfinished()
                    .add(
                            Phrase.of("instances.terminal.unfinished", "web" + number),
                            () -> true,
                            new Lifetime());
        }
        shell.unfinished().quit();
    }
}
