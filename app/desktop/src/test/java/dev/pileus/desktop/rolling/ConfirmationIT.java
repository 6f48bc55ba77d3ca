package dev.pileus.desktop.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class ConfirmationIT {
    @Test
    void scrollsALongTextInTheSmallestWindow(@TempDir Path settings) {
        var question =
                new Confirmation(
                        Phrase.verbatim("Go on?"),
                        Phrase.verbatim("A check has failed.\n".repeat(40)),
                        List.of(),
                        Optional.of(Phrase.verbatim("I accept the risk")),
                        Phrase.verbatim("Go on"));
        try (var console = SampleConsole.open(settings)) {
            console.resize(784, 520);
            Desktop.act(() ->
                    console.shell()
                            .dialog()
                            .set(
                                    Optional.of((messages, _) ->
                                            question.draw(messages, () -> {}, () -> {}))));
            console.photograph("rolling-confirmation-small");

            assertThat(console.dialogFits()).isTrue();
        }
    }
}
