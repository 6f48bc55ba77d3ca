package dev.pileus.model.hosts;

import dev.pileus.base.ShellWords;
import dev.pileus.base.Subprocess;
import dev.pileus.client.route.SshCommand;
import dev.pileus.client.route.SshTunnel;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs shell commands as root on a member's host, locally or over SSH.
///
/// @param host as the system's `ssh` takes it, options included, e.g. `-p 2222 admin@10.0.1.11`;
///   quotes keep spaces; empty: this computer
public record MemberShell(String host) implements CommandShell {
    private static final Logger LOG = LoggerFactory.getLogger(MemberShell.class);

    /// The exit code of `ssh` when it fails before running the command.
    private static final int NO_CONNECTION = 255;

    /// Wraps a command to run as root, since only root can read a member's database. Other users
    /// need `sudo` without a password.
    static String asRoot(String command) {
        return "if [ \"$(id -u)\" = 0 ]; then %1$s\nelse sudo -n sh -c %2$s; fi"
                .formatted(command, ShellWords.quotedIfNeeded(command));
    }

    @Override
    public HostReply run(String command, String input) throws IOException, InterruptedException {
        var script = asRoot(command);
        return host.isEmpty() ? runLocally(script, input) : runOverSsh(script, input);
    }

    private static HostReply runLocally(String script, String input)
            throws IOException, InterruptedException {
        var ended = start(List.of("sh", "-c", script)).input(input).await();
        return HostReply.of(ended.code(), ended.output().strip());
    }

    private HostReply runOverSsh(String script, String input)
            throws IOException, InterruptedException {
        var words = SshCommand.unattended(SshTunnel.program(), List.of());
        words.addAll(SshArguments.forProcess(host));
        words.add(ShellWords.sshArgument(script));
        Subprocess ssh;
        try {
            ssh = start(words);
        } catch (IOException missing) {
            LOG.debug("Cannot start ssh: {}", missing.getMessage());
            return new HostReply.SshMissing();
        }
        var ended = ssh.input(input).await();
        var output = ended.output().strip();
        return ended.code() == NO_CONNECTION
                ? new HostReply.NotConnected(host, output)
                : HostReply.of(ended.code(), output);
    }

    private static Subprocess start(List<String> words) throws IOException {
        return Subprocess.start(new ProcessBuilder(words).redirectErrorStream(true));
    }
}
