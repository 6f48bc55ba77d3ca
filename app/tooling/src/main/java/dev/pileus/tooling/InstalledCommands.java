package dev.pileus.tooling;

import static dev.pileus.command.CommandTree.choice;
import static dev.pileus.command.CommandTree.command;
import static dev.pileus.command.CommandTree.option;
import static dev.pileus.command.CommandTree.path;

import dev.pileus.cli.AdminMain;
import dev.pileus.command.CommandTree;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Describes the commands `pileus` and `pileus-engine` for man pages and completion. The admin tool
/// describes itself. The daemon does not use picocli, so its options are listed here, and
/// `CommandReferenceTest` compares them with its parser.
final class InstalledCommands {
    private InstalledCommands() {}

    static CommandSpec console() {
        var console = CommandTree.console();
        console.addSubcommand("sandbox", admin().subcommands().get("sandbox"));
        console.addSubcommand("engine", engine().name("engine"));
        return console;
    }

    static CommandSpec engine() {
        var daemon = command("daemon", "Runs one member.");
        Stream.of(
                        path("--state-dir", "DIR", "the member's directory (else: PILEUS_DIR)"),
                        option(
                                "--group",
                                "GROUP",
                                "the group that may use the socket besides the owner"),
                        choice(
                                "--log-level",
                                "how much to log (info)",
                                "error",
                                "warn",
                                "info",
                                "debug"))
                .forEach(option -> daemon.addOption(option.build()));
        return admin().name("pileus-engine").addSubcommand("daemon", daemon);
    }

    private static CommandSpec admin() {
        return new CommandLine(AdminMain.class).getCommandSpec();
    }
}
