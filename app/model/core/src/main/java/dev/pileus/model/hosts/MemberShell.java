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

    /// The exit code of `ssh` when the login fails or the connection is lost.
    private static final int NO_CONNECTION = 255;

    /// Stands for the message of a lost connection, which `ssh` logs below the level of errors.
    private static final String SILENT_END = "Connection lost";

    /// Hides the host's banner, and shows errors that the user's `LogLevel QUIET` would hide.
    private static final List<String> OPTIONS = List.of("-oLogLevel=ERROR");

    @Override
    public HostReply run(String command, String input) throws IOException, InterruptedException {
        return host.isEmpty() ? runLocally(command, input) : runOverSsh(command, input);
    }

    private static HostReply runLocally(String command, String input)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", RootScript.local(command));
        return RootScript.reply(Subprocess.start(builder).input(input).await());
    }

    private HostReply runOverSsh(String command, String input)
            throws IOException, InterruptedException {
        Subprocess ssh;
        try {
            var words =
                    SshCommand.forLogin(
                            SshTunnel.program(), OPTIONS, SshArguments.forProcess(host));
            words.add(ShellWords.sshArgument(RootScript.remote(command)));
            ssh = Subprocess.start(new ProcessBuilder(words));
        } catch (IOException missing) {
            LOG.debug("Cannot start ssh: {}", missing.getMessage());
            return new HostReply.SshMissing();
        }
        var ended = ssh.input(input).await();
        return ended.code() == NO_CONNECTION && !RootScript.hasEnded(ended.output())
                ? new HostReply.NotConnected(
                        host, ended.errors().isBlank() ? SILENT_END : ended.errors().strip())
                : RootScript.reply(ended);
    }
}
