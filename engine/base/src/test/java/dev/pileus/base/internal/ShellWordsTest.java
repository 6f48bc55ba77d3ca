package dev.pileus.base.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX shell")
class ShellWordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "a b", "it's", "$HOME `id` \"x\"", "*", "~", "a\nb", "\\"})
    void aShellReadsTheSameWord(String word) throws IOException {
        var shell =
                new ProcessBuilder("sh", "-c", "printf '[%s]' " + ShellWords.quotedIfNeeded(word))
                        .start();
        assertThat(shell.getInputStream()).hasContent("[" + word + "]");
    }
}
