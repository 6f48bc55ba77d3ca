package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.command.CommandTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Compares the commands and flags of the installed programs with those of the latest release.
class ReleasedCommandsTest {
    private static final String LIST = "released-commands.txt";

    /// Also writes the current list to `target`, for the next release.
    @Test
    void keepsTheReleasedCommandsAndFlags() throws IOException {
        var current = commandsAndFlags();
        Files.write(Path.of("target", LIST), current);

        assertThat(Files.readAllLines(Path.of("src/test", LIST))).isNotEmpty().isSubsetOf(current);
    }

    private static Set<String> commandsAndFlags() {
        var lines = new TreeSet<String>();
        for (var root : List.of(InstalledCommands.console(), InstalledCommands.engine())) {
            for (var command : CommandTree.withDescendants(root)) {
                lines.add(command.qualifiedName());
                for (var option : command.optionsMap().entrySet()) {
                    var value = option.getValue().arity().max() == 0 ? "" : " VALUE";
                    lines.add(command.qualifiedName() + " " + option.getKey() + value);
                }
            }
        }
        return lines;
    }
}
