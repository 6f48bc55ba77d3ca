package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pileus",
                "installers/pileus",
                "installers/launchers/pileus",
                "installers/launchers/pileus.cmd"
            })
    void everyLauncherStartsEveryCommand(String launcher) throws IOException {
        var lines = Files.readAllLines(Path.of("../..", launcher));

        assertThat(lines)
                .filteredOn(line -> line.matches(".*\\bcheck\\b.*\\bcompletion\\).*"))
                .singleElement()
                .asString()
                .contains(Subcommands.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh"})
    void completesTheWindowAndTheCommands(String shell) {
        var result = InProcessCommand.in(directory).run("completion", shell);

        assertThat(result.out()).contains("--theme", "'pileus plan evacuate", "prometheus");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chek --connect prod", "--connect prod check", "--connect"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The script needs bash")
    void aMistypedCommandDoesNotExitLikeACheckWithWarnings(String arguments) throws Exception {
        var process =
                new ProcessBuilder(("../../pileus " + arguments).split(" ", -1))
                        .redirectErrorStream(true)
                        .start();

        assertThat(process.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .startsWith("pileus: ");
        assertThat(process.waitFor()).isEqualTo(CommandFailure.USAGE);
    }

    @Test
    void asksForACommand() {
        var result = InProcessCommand.in(directory).run();

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("Give one of the commands");
    }
}
