package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.HostedInstance;
import dev.pileus.domain.instances.console.ConsoleService.Consoles;
import dev.pileus.domain.instances.exec.ExecService.Commands;
import dev.pileus.domain.instances.exec.ExecService.ExecCommand;
import dev.pileus.domain.instances.exec.Execution;
import dev.pileus.domain.instances.exec.Execution.Stdio;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.posix.HostProcess;
import dev.pileus.runtime.posix.HostProcess.StandardStreams;
import dev.pileus.runtime.posix.Pty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs commands in containers with `lxc-attach`, and attaches to their consoles with
/// `lxc-console`.
public final class LxcCommands implements Commands, Consoles {
    private static final Logger LOG = LoggerFactory.getLogger(LxcCommands.class);

    /// Environment of the LXC tools; the command's own environment is passed as arguments.
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

    /// Working directory of the tools. It carries over into the container, so it must exist in
    /// both.
    private static final Path TOP = Path.of("/");

    /// Script for the container's shell that changes directory and runs the command. Both are
    /// passed as arguments, never interpolated into the script.
    private static final String IN_DIRECTORY = "cd \"$0\" || exit 127; exec \"$@\"";

    /// Escape prefix of `lxc-console`, set to a key that clients do not use: they detach on their
    /// own.
    private static final String NO_ESCAPE = "^_";

    private final LxcFolders folders;

    /// Creates the command runner for the containers of one member.
    ///
    /// @param stateDir the member's state directory
    public LxcCommands(Path stateDir) {
        folders = new LxcFolders(stateDir);
    }

    @Override
    public Execution start(HostedInstance guest, ExecCommand command, Stdio stdio) {
        var words = tool("lxc-attach", guest);
        words.add("--clear-env");
        command.environment()
                .forEach((name, value) -> words.addAll(List.of("--set-var", name + "=" + value)));
        words.addAll(
                List.of(
                        "--uid",
                        Long.toString(command.user()),
                        "--gid",
                        Long.toString(command.group()),
                        "--"));
        if (!command.directory().equals(TOP.toString())) {
            words.addAll(List.of("/bin/sh", "-c", IN_DIRECTORY, command.directory()));
        }
        words.addAll(command.words());
        return run(Chroot.outside(words), stdio);
    }

    @Override
    public Execution open(HostedInstance guest, Stdio.Terminal terminal) {
        var words = tool("lxc-console", guest);
        words.addAll(List.of("--tty", "0", "--escape", NO_ESCAPE));
        return run(words, terminal);
    }

    /// Returns a tool's base arguments, with `--quiet` because it shares the command's streams.
    private List<String> tool(String name, HostedInstance guest) {
        var program =
                HostProgram.find(name)
                        .orElseThrow(() ->
                                new ApiException(
                                        500,
                                        "The program %s is missing (apt-get install lxc)"
                                                .formatted(name)));
        return new ArrayList<>(
                List.of(
                        program.toString(),
                        "--quiet",
                        "--lxcpath",
                        folders.containers().toString(),
                        "--name",
                        guest.handle()));
    }

    private static Execution run(List<String> words, Stdio stdio) {
        try {
            return switch (stdio) {
                case Stdio.Terminal(var columns, var rows) ->
                        onTerminal(words, Pty.open(columns, rows));
                case Stdio.Piped none -> execution(words, new StandardStreams.Pipes());
                case Stdio.Nothing none -> execution(words, StandardStreams.Files.none());
            };
        } catch (IOException e) {
            LOG.error("{} cannot be run", words.getFirst(), e);
            throw new ApiException(500, "Commands cannot be run: " + e.getMessage());
        }
    }

    private static Execution onTerminal(List<String> words, Pty pty) throws IOException {
        try {
            var tool =
                    HostProcess.start(words, ENVIRONMENT, TOP, new StandardStreams.Terminal(pty));
            return new LxcExecution(tool, Optional.of(pty));
        } catch (IOException e) {
            pty.close();
            throw e;
        }
    }

    private static Execution execution(List<String> words, StandardStreams plumbing)
            throws IOException {
        return new LxcExecution(
                HostProcess.start(words, ENVIRONMENT, TOP, plumbing), Optional.empty());
    }
}
