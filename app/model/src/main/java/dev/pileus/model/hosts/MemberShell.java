package dev.pileus.model.hosts;

import dev.pileus.base.ShellWords;
import dev.pileus.base.Subprocess;
import dev.pileus.client.route.SshCommand;
import dev.pileus.client.route.SshTunnel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Runs shell commands as root on a member's host, locally or over SSH.
///
/// @param host as the system's `ssh` takes it, options included, e.g. `-p 2222 admin@10.0.1.11`;
///   quotes keep spaces; empty: this computer
public record MemberShell(String host) implements CommandShell {
    /// The exit code of `ssh` when it fails before running the command.
    public static final int NO_CONNECTION = 255;

    /// The exit code and output of a shell command.
    ///
    /// @param output standard output and standard error, combined
    public record Result(int exitCode, String output) {
        public boolean isDone() {
            return exitCode == 0;
        }
    }

    /// Returns a shell for another host, with the same user and options.
    public MemberShell at(String computer) {
        return new MemberShell(SshArguments.withHost(host, computer));
    }

    public boolean isRemote() {
        return !host.isEmpty();
    }

    /// Wraps a command to run as root, since only root can read a member's database. Other users
    /// need `sudo` without a password.
    static String asRoot(String command) {
        return "if [ \"$(id -u)\" = 0 ]; then %1$s\nelse sudo -n sh -c %2$s; fi"
                .formatted(command, ShellWords.quotedIfNeeded(command));
    }

    /// Runs a command as root and blocks until it has ended. Standard input is closed, so a
    /// password prompt fails. Uses the built-in SSH client if `ssh` cannot be started.
    ///
    /// @param command for a POSIX shell
    /// @throws IOException if the local shell cannot be started, or the output cannot be read
    public Result run(String command) throws IOException, InterruptedException {
        return run(command, "");
    }

    @Override
    public Result run(String command, String input) throws IOException, InterruptedException {
        var words = new ArrayList<String>();
        if (isRemote()) {
            words.addAll(SshCommand.unattended(SshTunnel.program(), List.of()));
            words.addAll(SshArguments.forProcess(host));
            words.add(ShellWords.sshArgument(asRoot(command)));
        } else {
            words.addAll(List.of("sh", "-c", asRoot(command)));
        }
        Subprocess process;
        try {
            process = Subprocess.start(new ProcessBuilder(words).redirectErrorStream(true));
        } catch (IOException missing) {
            if (isRemote()) {
                return SshClient.run(host, asRoot(command), input);
            }
            throw missing;
        }
        var ended = process.input(input).await();
        return new Result(ended.code(), ended.output().strip());
    }
}
