package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX shell")
class ShellWordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "plain",
                "a b",
                "it's",
                "$HOME `id` \"x\"",
                "*",
                "~",
                "a\nb",
                "\\",
                "a\\\\b",
                "C:\\O'Brien\\a b"
            })
    void aShellReadsTheSameWord(String word) throws IOException {
        var words = ShellWords.quotedIfNeeded(word) + " " + ShellWords.forWindowsTerminal(word);
        var shell = new ProcessBuilder("sh", "-c", "printf '[%s]' " + words).start();
        assertThat(shell.getInputStream()).hasContent(("[" + word + "]").repeat(2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C:\\O'Brien\\a b.crt",
                "\\\\nas\\web.tar",
                "note=R&D",
                "https://[::1]:8443"
            })
    void usesDoubleQuotesOnWindows(String word) {
        assertThat(ShellWords.forWindowsTerminal(word)).isEqualTo('"' + word + '"');
    }
}
