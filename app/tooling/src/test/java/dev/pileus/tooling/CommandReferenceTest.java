package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.command.CommandTree;
import dev.pileus.command.ShellCompletion;
import dev.pileus.server.DaemonOptions;
import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/// The man pages and the completion of the packages.
class CommandReferenceTest {
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+");

    @Test
    void describesExactlyTheOptionsOfTheConsoleAndItsLauncher() throws Exception {
        var parser =
                Class.forName("dev.pileus.desktop.CommandLineOptions").getDeclaredMethod("known");
        parser.setAccessible(true);
        var accepted = new TreeSet<String>();
        ((CommandSpec) parser.invoke(null))
                .options()
                .forEach(option -> accepted.add(option.longestName()));
        accepted.remove("--socket-from-stdin"); // only the launcher passes it
        var launcher = Files.readString(Path.of("../../installers/options"));
        var sorted = optionsIn(between(launcher, "sort_options() {", "\n}"));
        assertThat(sorted).as("options that the launcher passes on").containsAll(accepted);

        var console = InstalledCommands.console();

        assertThat(optionsIn(between(ManPage.of(console), ".SH OPTIONS", ".SH COMMANDS")))
                .isEqualTo(sorted);
        assertThat(optionsIn(between(ShellCompletion.bash(console), "'pileus:'*)", ";;")))
                .isEqualTo(sorted);
        assertThat(optionsIn(between(ShellCompletion.zsh(console), "'pileus') _arg", ";;")))
                .isEqualTo(sorted);
    }

    @Test
    void theHelpNamesEveryCommandAndOption() throws Exception {
        var field = Class.forName("dev.pileus.desktop.CommandLineOptions").getDeclaredField("HELP");
        field.setAccessible(true);
        var help = field.get(null).toString();
        var launcher =
                between(Files.readString(Path.of("../../installers/pileus")), "help() {", "\n}");
        var console = InstalledCommands.console();

        assertThat(CommandTree.children(console))
                .extracting(CommandSpec::name)
                .contains("sandbox", "copy")
                .allSatisfy(name -> {
                    assertThat(help).contains("\n  " + name + " ");
                    assertThat(launcher).containsPattern("(pileus|\\|) " + name + " ");
                });
        assertThat(optionsIn(help)).isEqualTo(optionsIn(console.optionsMap().keySet().toString()));
    }

    @Test
    void describesExactlyTheOptionsOfTheDaemon() throws Exception {
        var names = DaemonOptions.class.getDeclaredField("NAMES");
        names.setAccessible(true);
        var page = ManPage.of(InstalledCommands.engine());

        assertThat(optionsIn(between(page, ".SS pileus\\-engine daemon", ".SH")))
                .isEqualTo(optionsIn(names.get(null).toString()));
    }

    @Test
    void theEnginesPageNamesEveryCommand() throws IOException {
        var page = Files.readString(Path.of("../../engine/docs/command-line.md"));

        assertThat(CommandTree.withDescendants(InstalledCommands.engine()))
                .filteredOn(command -> command.subcommands().isEmpty())
                .extracting(CommandSpec::qualifiedName)
                .hasSizeGreaterThan(10)
                .allSatisfy(name ->
                        assertThat(page).contains("`" + name.replace("pileus-engine ", "")));
    }

    @ParameterizedTest
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only the Linux packages have completion")
    @CsvSource({
        "pileus --th, --theme",
        "pileus --lang j, ja",
        "pileus --token a, ''",
        "pileus sa, sandbox",
        "pileus ch, check",
        "pileus check --format j, json junit",
        "pileus check --connect backup --fo, --format",
        "pileus plan re, release remove replace restart-daemon restore",
        "pileus plan evacuate m1 --mode st, stop stateful-stop",
        "pileus apply plan.yaml --a, --acknowledge --again",
        "pileus completion z, zsh",
        "pileus sandbox down --d, --delete --dir",
        "pileus engine cluster rec, recover-from-quorum-loss",
        "pileus-engine sql g, global",
        "pileus-engine sql --format cs, csv",
        "pileus-engine daemon --log-level d, debug",
    })
    void bashCompletes(String typed, String expected, @TempDir Path folder) throws IOException {
        CommandReference.main(new String[] {folder.toString()});
        var script =
                """
                COMP_WORDS=($1) COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                . "$0/$COMP_WORDS.bash" && "_$COMP_WORDS" && echo "${COMPREPLY[*]}"
                """;

        var offered = Command.of("bash", "-c", script, folder.toString(), typed).output();

        assertThat(List.of(offered.split(" ", -1)))
                .containsExactlyInAnyOrder(expected.split(" ", -1));
    }

    private static String between(String text, String from, String to) {
        int start = text.indexOf(from);
        return text.substring(start, text.indexOf(to, start));
    }

    private static Set<String> optionsIn(String text) {
        return new TreeSet<>(
                OPTION.matcher(text.replace("\\-", "-"))
                        .results()
                        .map(MatchResult::group)
                        .toList());
    }
}
