package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.console.ConsoleService.Consoles;
import dev.pileus.domain.instances.exec.ExecService.Commands;
import dev.pileus.domain.instances.exec.ExecService.ExecCommand;
import dev.pileus.domain.instances.exec.Execution;
import dev.pileus.domain.instances.exec.Execution.Stdio;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.posix.HostProcess;
import dev.pileus.runtime.posix.HostProcess.StandardStreams;
import dev.pileus.runtime.posix.Pty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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

    private static final Path ROOTS_HOME = Path.of("/root");
    private static final String SHELL = "/bin/sh";

    /// Script for the container's shell that changes directory and runs the command. Both are
    /// passed as arguments, never interpolated into the script.
    private static final String IN_DIRECTORY = "cd \"$0\" || exit 127; exec \"$@\"";

    /// Script for the container's shell that changes to the home directory and runs the command; it
    /// stays in `/` if the directory cannot be entered.
    private static final String IN_HOME = "cd \"$0\" 2>/dev/null; exec \"$@\"";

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
        var directory = TOP;
        if (command.directory().isEmpty()) {
            var home = command.environment().getOrDefault("HOME", "");
            if (canInheritWorkingDirectory(home)) {
                directory = ROOTS_HOME;
            } else if (home.startsWith("/") && exists(guest, SHELL)) {
                words.addAll(List.of(SHELL, "-c", IN_HOME, home));
            }
        } else if (!command.directory().equals(TOP.toString())) {
            words.addAll(List.of(SHELL, "-c", IN_DIRECTORY, command.directory()));
        }
        words.addAll(command.words());
        return run(Chroot.outside(words), directory, stdio);
    }

    /// Returns whether a command can start in its home directory without a shell in the container,
    /// because `lxc-attach` passes on its own working directory. This is done only for `/root`, if
    /// the host has it too and the daemon is not in a chroot. In a container without `/root`, the
    /// command runs in `/`.
    private static boolean canInheritWorkingDirectory(String home) {
        return home.equals(ROOTS_HOME.toString())
                && Files.isDirectory(ROOTS_HOME, LinkOption.NOFOLLOW_LINKS)
                && Files.isExecutable(ROOTS_HOME)
                && !Chroot.isNeeded();
    }

    @Override
    public boolean exists(HostedInstance guest, String path) {
        return LxcDevices.exists(guest.rootfs(), Path.of(guest.rootfs() + path));
    }

    @Override
    public Execution open(HostedInstance guest, Stdio.Terminal terminal) {
        var words = tool("lxc-console", guest);
        words.addAll(List.of("--tty", "0", "--escape", NO_ESCAPE));
        return run(words, TOP, terminal);
    }

    /// Returns the start of an `lxc-attach` or `lxc-console` command line for a container. It
    /// includes `--quiet`, since the tool's own messages would otherwise mix with the output that
    /// the client sees.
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

    private static Execution run(List<String> words, Path directory, Stdio stdio) {
        try {
            return switch (stdio) {
                case Stdio.Terminal(var columns, var rows) ->
                        onTerminal(words, directory, Pty.open(columns, rows));
                case Stdio.Piped none -> execution(words, directory, new StandardStreams.Pipes());
                case Stdio.Nothing none ->
                        execution(words, directory, StandardStreams.Files.none());
            };
        } catch (IOException e) {
            LOG.error("{} cannot be run", words.getFirst(), e);
            throw new ApiException(500, "Commands cannot be run: " + e.getMessage());
        }
    }

    private static Execution onTerminal(List<String> words, Path directory, Pty pty)
            throws IOException {
        try {
            var tool =
                    HostProcess.start(
                            words, ENVIRONMENT, directory, new StandardStreams.Terminal(pty));
            return new LxcExecution(tool, Optional.of(pty));
        } catch (IOException e) {
            pty.close();
            throw e;
        }
    }

    private static Execution execution(List<String> words, Path directory, StandardStreams plumbing)
            throws IOException {
        return new LxcExecution(
                HostProcess.start(words, ENVIRONMENT, directory, plumbing), Optional.empty());
    }
}
