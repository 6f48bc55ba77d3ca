package dev.pileus.model.hosts;

import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.OpenSSHConfig;
import com.jcraft.jsch.Session;
import dev.pileus.base.Retry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A built-in SSH client for [MemberShell] on computers without `ssh`. Uses the user's SSH
/// configuration, keys, agent and known hosts.
public final class SshClient {
    private static final Logger LOG = LoggerFactory.getLogger(SshClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Path FOLDER = Path.of(System.getProperty("user.home"), ".ssh");

    private final JSch ssh = new JSch();
    private Path config = FOLDER.resolve("config");
    private String user = "";
    private int port;
    private String host = "";

    private SshClient() {}

    /// Runs a command and blocks until it has ended. Reports connection failures as `ssh` does, by
    /// the exit code 255.
    ///
    /// @param host as `ssh` takes it; only the options `-F`, `-i`, `-l` and `-p` are supported
    public static MemberShell.Result run(String host, String command) throws IOException {
        return run(host, command, "");
    }

    /// Runs a command with the given standard input.
    static MemberShell.Result run(String host, String command, String input) throws IOException {
        var client = new SshClient();
        try {
            client.read(SshArguments.split(host));
            var session = client.connect();
            try {
                return run(session, command, input);
            } finally {
                session.disconnect();
            }
        } catch (JSchException | AgentProxyException | IllegalArgumentException e) {
            return new MemberShell.Result(
                    MemberShell.NO_CONNECTION, String.valueOf(e.getMessage()));
        }
    }

    private void read(List<String> words) throws JSchException {
        for (var index = 0; index < words.size() - 1; index += 2) {
            var value = words.get(index + 1);
            switch (words.get(index)) {
                case "-F" -> config = Path.of(value);
                case "-i" -> ssh.addIdentity(value);
                case "-l" -> user = value;
                case "-p" -> port = Integer.parseInt(value);
                default -> throw unsupported(words.get(index));
            }
        }
        var last = words.getLast();
        var at = last.lastIndexOf('@');
        host = last.substring(at + 1);
        user = at < 0 ? user : last.substring(0, at);
    }

    private Session connect() throws IOException, JSchException, AgentProxyException {
        if (Files.exists(FOLDER.resolve("known_hosts"))) {
            ssh.setKnownHosts(FOLDER.resolve("known_hosts").toString());
        }
        if (Files.exists(config)) {
            ssh.setConfigRepository(OpenSSHConfig.parseFile(config.toString()));
            requireDirect();
        }
        var agent = System.getenv("SSH_AUTH_SOCK");
        for (var name : List.of("id_ed25519", "id_ecdsa", "id_rsa")) {
            if (Files.exists(FOLDER.resolve(name))) {
                addIfReadable(FOLDER.resolve(name));
            }
        }
        if (agent != null && !agent.isEmpty()) {
            SshKeys.addAgent(ssh, Path.of(agent));
        }
        var session = ssh.getSession(user.isEmpty() ? null : user, host);
        if (port > 0) {
            session.setPort(port);
        }
        // Allows only public key authentication, since a password prompt cannot be answered.
        session.setConfig("PreferredAuthentications", "publickey");
        session.setServerAliveInterval((int) TIMEOUT.toMillis() / 2);
        session.setServerAliveCountMax(3);
        session.connect((int) TIMEOUT.toMillis());
        return session;
    }

    /// Refuses a host that is configured to lie behind another. The library ignores that, and would
    /// log in to the host with the same address on the local network.
    private void requireDirect() {
        for (var option : List.of("ProxyJump", "ProxyCommand")) {
            var value = ssh.getConfigRepository().getConfig(host).getValue(option);
            if (value != null && !value.equals("none")) {
                throw unsupported(option);
            }
        }
    }

    private static IllegalArgumentException unsupported(String option) {
        return new IllegalArgumentException(
                "Without the program ssh, %s is not understood".formatted(option));
    }

    /// Skips a default key that cannot be read, since another key or the agent may be accepted.
    private void addIfReadable(Path key) {
        try {
            ssh.addIdentity(key.toString());
        } catch (JSchException unreadable) {
            LOG.warn("Cannot read the SSH key {}: {}", key, unreadable.getMessage());
        }
    }

    private static MemberShell.Result run(Session session, String command, String sent)
            throws IOException, JSchException {
        var channel = (ChannelExec) session.openChannel("exec");
        var output = new ByteArrayOutputStream();
        channel.setCommand(command);
        channel.setInputStream(new ByteArrayInputStream(sent.getBytes(StandardCharsets.UTF_8)));
        channel.setErrStream(output);
        var input = channel.getInputStream();
        channel.connect((int) TIMEOUT.toMillis());
        input.transferTo(output);
        // Waits for the channel to close: the exit code arrives after the end of the output.
        Retry.every(POLL_INTERVAL).until(channel::isClosed);
        channel.disconnect();
        return new MemberShell.Result(
                channel.getExitStatus(), output.toString(StandardCharsets.UTF_8).strip());
    }
}
