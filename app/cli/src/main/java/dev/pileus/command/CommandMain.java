package dev.pileus.command;

import dev.pileus.client.ThisProgram;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Entry point of `pileus check`, `plan`, `apply` and the other commands that need no window.
public final class CommandMain {
    private CommandMain() {}

    public static void main(String[] arguments) {
        System.exit(run(prepareProcess(), arguments));
    }

    static CommandEnvironment prepareProcess() {
        if (System.getenv("PILEUS_LOG") == null) {
            // Disables logging: commands report their own failures, and Logback takes 0.1 s to
            // start.
            System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
            System.setProperty("slf4j.internal.verbosity", "ERROR");
        }
        // Initializes Jackson on a background thread to shorten the startup.
        Thread.ofPlatform().name("preload").daemon().start(ClusterImage::nothing);
        return CommandEnvironment.ofThisProcess();
    }

    /// Runs a command and returns its exit status.
    public static int run(CommandEnvironment environment, String... arguments) {
        var line = commandLine(List.of(arguments));
        line.registerConverter(Path.class, text -> path(text, environment))
                .setOut(environment.out())
                .setErr(environment.err())
                .setParameterExceptionHandler((wrong, _) -> misused(wrong))
                .setExecutionStrategy(parsed -> execute(parsed, environment));
        int status = line.execute(arguments);
        environment.out().flush();
        environment.err().flush();
        return status;
    }

    private static CommandLine commandLine(List<String> arguments) {
        var root = CommandSpec.create().name("pileus").mixinStandardHelpOptions(true);
        root.version("Pileus " + ThisProgram.VERSION);
        root.usageMessage().description("Checks and changes LXD and Incus clusters.");
        var line = new CommandLine(root);
        Subcommands.addNeeded(line, arguments);
        // Disables picocli's argument files: `@NAME` denotes a cluster group.
        return line.setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static int execute(ParseResult parsed, CommandEnvironment environment) {
        var help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        var last = parsed.asCommandLineList().getLast();
        if (last.getCommandSpec().userObject() instanceof ConsoleCommand command) {
            int status = command.execute(environment);
            // Fails the command if its output could not be written, for example to a full disk.
            return status == 0 && environment.out().checkError()
                    ? last.getCommandSpec().exitCodeOnExecutionException()
                    : status;
        }
        throw new ParameterException(
                last,
                "Give one of the commands " + String.join(", ", last.getSubcommands().keySet()));
    }

    private static Path path(String text, CommandEnvironment environment) {
        try {
            return Path.of(text);
        } catch (InvalidPathException invalid) {
            throw new CommandLine.TypeConversionException(
                    new Messages(environment.language(), environment.clock())
                            .text(ErrorTexts.of(invalid)));
        }
    }

    private static int misused(ParameterException wrong) {
        var line = wrong.getCommandLine();
        line.getErr().println("pileus: " + Printable.lines(String.valueOf(wrong.getMessage())));
        line.getErr().println("See " + line.getCommandSpec().qualifiedName() + " --help");
        return line.getCommandSpec().exitCodeOnInvalidInput();
    }
}
