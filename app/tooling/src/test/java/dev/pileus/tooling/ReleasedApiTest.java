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
import org.junit.jupiter.params.provider.FieldSource;
import picocli.CommandLine.Model.CommandSpec;

/// Compares the libraries and commands with the lists in `src/test/released`.
class ReleasedApiTest {
    private static final String ADVICE = "see \"Released API\" in contributing.md";
    private static final Path LISTS = Path.of("src/test/released");
    private static final List<Class<?>> MODULES =
            List.of(Server.class, IdentityPem.class, ClientException.class, StepPlan.class);

    @ParameterizedTest
    @FieldSource("MODULES")
    void keepsTheReleasedTypesOfTheModuleOf(Class<?> type) throws Exception {
        assertKept(moduleOf(type), signaturesOf(type));
    }

    @Test
    void addsOnlyReviewedTypesAndMembers() throws Exception {
        var additions = new ArrayList<String>();
        for (var type : MODULES) {
            additions.addAll(signaturesOf(type).additionsSince(released(moduleOf(type))));
        }
        var reviewed = Files.readAllLines(LISTS.resolve("additions.txt"));

        assertThat(Signatures.review(additions, reviewed)).as(ADVICE).isEmpty();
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
        var folder = Files.createDirectories(Path.of("target/released"));
        Files.write(folder.resolve(name + ".txt"), current.lines());
        var released = released(name);
        assertThat(released.byOwner()).isNotEmpty();
        assertThat(current.breaksSince(released)).as(ADVICE).isEmpty();
        assertThat(current.leaksSince(released)).as(ADVICE).isEmpty();
    }

    static Signatures released(String name) throws IOException {
        return Signatures.parse(Files.readAllLines(LISTS.resolve("e153f603", name + ".txt")));
    }

    private static String moduleOf(Class<?> type) {
        return type.getName().split("\\.", -1)[2];
    }

    private static Signatures signaturesOf(Class<?> type) throws Exception {
        var classes = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        return Signatures.of(classes, type.getClassLoader());
    }
}
