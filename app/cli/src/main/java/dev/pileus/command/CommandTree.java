package dev.pileus.command;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Builds and traverses the picocli model of the `pileus` command, for man pages and shell
/// completion. The GUI does not use picocli, so its options are listed here; `CommandReferenceTest`
/// compares them with its parser.
public final class CommandTree {
    private CommandTree() {}

    /// Returns the `pileus` command with the GUI's options and the console's subcommands, but not
    /// the engine's.
    public static CommandSpec console() {
        var console = command("pileus", "A desktop console for LXD and Incus clusters.");
        Stream.of(
                        option(
                                "--connect",
                                "TARGET",
                                "open a saved connection, a remote, https://HOST:PORT, ssh://USER@HOST or unix:PATH"),
                        option(
                                "--via",
                                "ROUTE",
                                "go through the bastion ssh://USER@HOST or a proxy URL, or direct"),
                        option(
                                "--token",
                                "TOKEN",
                                "become trusted with this token first, and save the connection"),
                        path(
                                "--passphrase-file",
                                "FILE",
                                "read the passphrase of the client key from this file"),
                        choice("--lang", "use this language", "en", "ja"),
                        choice("--theme", "use this theme", "light", "dark"),
                        option("--size", "WxH", "open the window in this size, such as 1440x900"),
                        path("--shot", "FILE.png", "write a picture of the window, and exit"),
                        path(
                                "--dump",
                                "FILE.json",
                                "write what the window shows as JSON, and exit"),
                        OptionSpec.builder("--sandbox")
                                .description(
                                        "start a cluster on this computer, or find it, and open it"),
                        option("--members", "N", "with --sandbox: the number of members (3)"),
                        option(
                                "--instances",
                                "N",
                                "with --sandbox: the number of demo containers (6, as root)"),
                        option(
                                "--port",
                                "PORT",
                                "with --sandbox: the port of the first member (18443)"),
                        path("--dir", "DIR", "with --sandbox: the directory of its data"))
                .forEach(option -> console.addOption(option.build()));
        Subcommands.names()
                .forEach(name ->
                        console.addSubcommand(name, new CommandLine(Subcommands.create(name))));
        return console;
    }

    /// Returns a command and all visible commands below it, each parent before its children.
    public static List<CommandSpec> withDescendants(CommandSpec command) {
        return Stream.concat(
                        Stream.of(command),
                        children(command).stream()
                                .flatMap(child -> withDescendants(child).stream()))
                .toList();
    }

    public static List<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(child -> !child.usageMessage().hidden())
                .toList();
    }

    public static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden()).toList();
    }

    /// Joins the lines of a description; `%n` is picocli's line break.
    public static String oneLine(String[] description) {
        return String.join(" ", description).replace("%n", " ").strip();
    }

    public static CommandSpec command(String name, String description) {
        var command = CommandSpec.create().name(name).mixinStandardHelpOptions(true);
        command.usageMessage().description(description);
        return command;
    }

    public static OptionSpec.Builder option(String name, String label, String description) {
        return OptionSpec.builder(name)
                .type(String.class)
                .paramLabel(label)
                .description(description);
    }

    public static OptionSpec.Builder path(String name, String label, String description) {
        return option(name, label, description).type(Path.class);
    }

    public static OptionSpec.Builder choice(String name, String description, String... values) {
        return option(name, String.join("|", values), description)
                .completionCandidates(List.of(values));
    }
}
