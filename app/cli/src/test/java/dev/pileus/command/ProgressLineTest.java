package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
    @Test
    void logsOneLineAMinute() {
        assertThat(shown(150, Optional.empty()).lines()).containsExactly("step 60", "step 120");
    }

    @Test
    void rewritesOneLineOfATerminal() {
        assertThat(shown(2, Optional.of(new BufferedReader(new StringReader("")))))
                .isEqualTo("step 1\r      \rstep 2\r      \r");
    }

    private static String shown(int seconds, Optional<BufferedReader> keyboard) {
        var now = new AtomicLong();
        InstantSource time = () -> Instant.ofEpochSecond(now.get());
        var text = new StringWriter();
        var out = new PrintWriter(text);
        var environment =
                new CommandEnvironment(
                        Path.of(""),
                        () -> new FoundRemotes(List.of(), List.of()),
                        Optional::empty,
                        time.withZone(ZoneOffset.UTC),
                        Language.ENGLISH,
                        out,
                        out,
                        keyboard.isPresent(),
                        keyboard,
                        _ -> {});
        var line = new ProgressLine(new Invocation(environment, Language.ENGLISH, false));
        while (now.incrementAndGet() <= seconds) {
            line.show(Phrase.verbatim("step " + now), -1);
        }
        line.clear();
        return text.toString();
    }
}
