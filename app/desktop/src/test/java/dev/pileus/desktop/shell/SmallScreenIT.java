package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    @CsvSource({"1264x632,en", "784x520,ja"})
    void dialogsFit(String size, String language) {
        try (var console = SampleConsole.open(settings, "--size", size, "--lang", language)) {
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
