package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandMainTest {
    @TempDir Path directory;

    @Test
    void everyCommandHasHelp() {
        for (var name : Subcommands.names()) {
            var result = InProcessCommand.in(directory).run(name, "--help");

            assertThat(result.status()).isZero();
            assertThat(result.out()).startsWith("Usage: pileus " + name);
        }
    }

    @Test
    void explainsWrongArgumentsWithoutAStackTrace() {
        var result = InProcessCommand.in(directory).run("completion", "bash", "--lang", "fr");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines())
                .containsExactly(
                        "pileus: Invalid value for option '--lang': 'fr' is not en or ja",
                        "See pileus completion --help");
    }

    @Test
    void asksForACommand() {
        var result = InProcessCommand.in(directory).run();

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("Give one of the commands");
    }
}
