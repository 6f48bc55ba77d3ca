package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.command.CommandTree;
import dev.pileus.model.change.StepPlan;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/// Compares the libraries and commands with the lists in `src/test/released`.
class ReleasedApiTest {
    private static final String ADVICE = "see \"Released API\" in contributing.md";

    @ParameterizedTest
    @ValueSource(classes = {Server.class, IdentityPem.class, ClientException.class, StepPlan.class})
    void keepsTheReleasedTypesOfTheModuleOf(Class<?> type) throws Exception {
        var classes = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());

        assertKept(
                type.getName().split("\\.", -1)[2], Signatures.of(classes, type.getClassLoader()));
    }

    @Test
    void keepsTheReleasedCommandsAndFlags() throws IOException {
        var commands = new TreeMap<String, Set<String>>();
        for (var root : List.of(InstalledCommands.console(), InstalledCommands.engine())) {
            CommandTree.withDescendants(root)
                    .forEach(command -> commands.put(command.qualifiedName(), flags(command)));
        }

        assertKept("commands", new Signatures(commands));
    }

    private static Set<String> flags(CommandSpec command) {
        var flags = new TreeSet<String>();
        command.optionsMap()
                .forEach((name, option) ->
                        flags.add(option.arity().max() == 0 ? name : name + " VALUE"));
        return flags;
    }

    /// Also writes the current list to `target/released`, for the next release.
    private static void assertKept(String name, Signatures current) throws IOException {
        var file = name + ".txt";
        Files.write(
                Files.createDirectories(Path.of("target/released")).resolve(file), current.lines());
        var releases = new ArrayList<Signatures>();
        try (var folders = Files.list(Path.of("src/test/released"))) {
            for (var folder : folders.filter(Files::isDirectory).toList()) {
                releases.add(Signatures.parse(Files.readAllLines(folder.resolve(file))));
            }
        }
        assertThat(releases)
                .isNotEmpty()
                .allSatisfy(released -> {
                    assertThat(released.byOwner()).isNotEmpty();
                    assertThat(current.breaksSince(released)).as(ADVICE).isEmpty();
                });
        assertThat(current.leaksSince(releases)).as(ADVICE).isEmpty();
    }
}
