package dev.pileus.cli.sandbox;

import dev.pileus.base.EngineLauncher;
import dev.pileus.base.SandboxLocation;
import dev.pileus.cli.base.CommandException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/// The `sandbox` command (`up`, `add`, `status`, `down`), which runs a cluster of Pileus engines on
/// this computer.
@Command(
        name = "sandbox",
        description = "Runs a cluster of our engine on this computer.",
        mixinStandardHelpOptions = true)
public final class SandboxCommand implements Runnable {
    private static final int MOST = 50;
    private static final int MOST_INSTANCES = 1000;
    private static final int HIGHEST_PORT = 65_535;

    @Spec private @Nullable CommandSpec spec;

    @Option(
            names = "--dir",
            scope = ScopeType.INHERIT,
            description = {
                "where its data lie; else",
                "~/.local/share/pileus/sandbox (root: /var/lib/pileus/sandbox)"
            })
    private @Nullable Path directory;

    /// Creates or resumes the sandbox, and prints its status.
    @Command(
            description = "Starts the sandbox, or what of it does not run.",
            mixinStandardHelpOptions = true)
    void up(
            @Option(names = "--members", defaultValue = "3", description = "how many (3)")
                    int members,
            @Option(names = "--port", defaultValue = "18443", description = "of the first member")
                    int port,
            @Option(
                            names = "--instances",
                            description =
                                    "demo containers that shall run in it (6 where they can: as root)")
                    @Nullable Integer instances,
            @Option(names = "--print-socket", description = "print the first socket only")
                    boolean socketOnly,
            @Option(
                            names = "--invite",
                            description = {
                                "tell on the standard error how it looks,",
                                "and how to see it from another computer"
                            })
                    boolean invite) {
        if (members < 1 || members > MOST) {
            throw wrong("--members takes a number from 1 to " + MOST);
        }
        if (port < 1 || port + members - 1 > HIGHEST_PORT) {
            throw wrong("--port " + port + " leaves no room for " + members + " ports");
        }
        if (instances != null && (instances < 0 || instances > MOST_INSTANCES)) {
            throw wrong("--instances takes a number from 0 to " + MOST_INSTANCES);
        }
        var count = instances == null ? OptionalInt.empty() : OptionalInt.of(instances);
        var all = sandbox(command().getErr()).up(members, port, count);
        if (invite) {
            command().getErr().print(SandboxReport.of(options(), all));
            command().getErr().print(Invitation.to(all.getFirst(), System.getenv()));
            command().getErr().flush();
        }
        if (socketOnly) {
            print(all.getFirst().socket() + System.lineSeparator());
        } else {
            print(SandboxReport.of(options(), all));
        }
    }

    /// Starts a standalone server, which the console can then join to the cluster like any other.
    @Command(
            description = {
                "Starts one more server that stands alone, and prints its unix socket",
                "and the address at which it can join."
            },
            mixinStandardHelpOptions = true)
    void add() {
        var added = sandbox(command().getErr()).addServer();
        print("%s%n%s%n".formatted(added.socket(), added.address()));
    }

    /// Prints which members are running, and their cluster status.
    @Command(description = "Tells which members run, and where.", mixinStandardHelpOptions = true)
    void status() {
        var members = folder().members();
        print(members.isEmpty() ? noSandbox() : SandboxReport.of(options(), members));
    }

    private String noSandbox() {
        return "There is no sandbox in %s.%n".formatted(folder().path());
    }

    /// Shuts the sandbox down gracefully.
    @Command(description = "Stops the sandbox; its data stay.", mixinStandardHelpOptions = true)
    void down(@Option(names = "--delete", description = "remove its data too") boolean delete) {
        if (folder().members().isEmpty()) {
            print(noSandbox());
            return;
        }
        sandbox(command().getErr()).down(delete);
        print(
                (delete ? "The sandbox is stopped and deleted.%n" : "The sandbox is stopped.%n")
                        .formatted());
    }

    @Override
    public void run() {
        throw wrong("sandbox needs a command: up, add, status or down");
    }

    /// Creates the sandbox with a separate writer for progress, so that standard output has only
    /// results.
    private Sandbox sandbox(PrintWriter progress) {
        return new Sandbox(
                folder(),
                daemon(),
                line -> {
                    progress.println(line);
                    progress.flush();
                });
    }

    private ParameterException wrong(String text) {
        return new ParameterException(command(), text);
    }

    private String options() {
        return directory == null ? "" : " --dir " + SandboxReport.word(folder().path().toString());
    }

    private SandboxFolder folder() {
        return new SandboxFolder(
                Optional.ofNullable(directory).orElseGet(SandboxLocation::ofThisUser));
    }

    /// Returns a function that builds a daemon's command line from its state directory.
    private static Function<Path, List<String>> daemon() {
        var daemon =
                EngineLauncher.ofThisProcess()
                        .orElseThrow(() ->
                                new CommandException(
                                        "start it through ./pileus, which knows how to start daemons"))
                        .daemon();
        return state ->
                Stream.concat(daemon.stream(), Stream.of("--state-dir", state.toString())).toList();
    }

    private void print(String text) {
        PrintWriter out = command().getOut();
        out.print(text);
        out.flush();
    }

    private CommandLine command() {
        if (spec == null) {
            throw new IllegalStateException("picocli has not filled in the command");
        }
        return spec.commandLine();
    }
}
