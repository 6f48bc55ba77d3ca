package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A real sshd on this machine that lets one key in. It needs root; tests are skipped where it is
/// not installed, except in CI.
public final class LoopbackSsh implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/sshd");

    private final Path directory;
    private final Process daemon;

    /// Starts sshd, and waits until it listens.
    ///
    /// @param directory an empty directory that only its owner can access
    /// @param members the members whose hosts are simulated at `127.0.0.1`, `127.0.0.2` and so on.
    ///   In a command sent to one of these addresses, the first member's name after a `/` or `-` is
    ///   replaced with the name of that address's member.
    public LoopbackSsh(Path directory, String... members) throws IOException {
        this.directory = directory;
        var port = freePort();
        writeLogin(directory, port);
        Files.writeString(directory.resolve("sshd_config"), serverConfig(directory, port, members));
        Files.createDirectories(Path.of("/run/sshd"));
        daemon =
                new ProcessBuilder(PROGRAM.toString(), "-D", "-e", "-f", file("sshd_config"))
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        await("sshd").atMost(Duration.ofSeconds(20)).until(() -> listens(port));
    }

    /// Writes the keys `host` and `client`, the file `authorized`, and an `ssh_config` that uses
    /// them.
    static void writeLogin(Path directory, int port) throws IOException {
        assumeTrue(
                Files.isExecutable(PROGRAM) || "true".equals(System.getenv("CI")),
                "openssh-server is not installed");
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can start sshd");
        for (var key : new String[] {"host", "client"}) {
            Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory + "/" + key)
                    .output();
        }
        Files.copy(directory.resolve("client.pub"), directory.resolve("authorized"));
        Files.writeString(
                directory.resolve("ssh_config"),
                """
                Host *
                  Port %d
                  IdentityFile %s
                  IdentitiesOnly yes
                  StrictHostKeyChecking accept-new
                  UserKnownHostsFile %s
                """
                        .formatted(port, directory.resolve("client"), directory.resolve("known")));
    }

    /// Returns an `sshd_config` that accepts only the key, and only on loopback addresses.
    static String serverConfig(Path directory, int port, String... members) {
        var addresses =
                IntStream.rangeClosed(1, Math.max(1, members.length))
                        .mapToObj(number -> "ListenAddress 127.0.0." + number + ":" + port + "\n")
                        .collect(Collectors.joining());
        return addresses + keyOnly(directory) + computers(members);
    }

    /// Returns the lines of an `sshd_config` that accept only the key of [#writeLogin].
    static String keyOnly(Path directory) {
        return """
        HostKey %s
        AuthorizedKeysFile %s
        PermitRootLogin yes
        PasswordAuthentication no
        KbdInteractiveAuthentication no
        StrictModes no
        UsePAM no
        PidFile none
        MaxStartups 50
        Subsystem sftp internal-sftp
        """
                .formatted(directory.resolve("host"), directory.resolve("authorized"));
    }

    private static String computers(String... members) {
        return IntStream.rangeClosed(1, members.length)
                .mapToObj(number ->
                        """
                        Match LocalAddress 127.0.0.%d
                          ForceCommand sh -c "$(printf %%s "$SSH_ORIGINAL_COMMAND" | sed 's#\\([/-]\\)%s\\b#\\1%s#g')"
                        """
                                .formatted(number, members[0], members[number - 1]))
                .collect(Collectors.joining());
    }

    /// Returns the `ssh` options and destination that log in to this sshd as root.
    public String host() {
        return "-F " + file("ssh_config") + " root@127.0.0.1";
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private static int freePort() throws IOException {
        try (var briefly = new ServerSocket(0)) {
            return briefly.getLocalPort();
        }
    }

    private static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        daemon.destroy();
    }
}
