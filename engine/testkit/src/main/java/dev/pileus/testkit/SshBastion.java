package dev.pileus.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// A real sshd in a network namespace of its own, and the only way to the network addresses of a
/// cluster that runs [ClusterOptions#inNamespaces]. Its `/var` and `/run` are empty; the members'
/// sockets are visible to it. While it is open, the property `pileus.ssh.config` names [#config].
public final class SshBastion implements AutoCloseable {
    /// The destination, by an alias that only [#config] defines.
    public static final String HOST = "root@bastion.test";

    private static final String PROPERTY = "pileus.ssh.config";
    private static final String START =
            """
            mount -t tmpfs -o mode=755 tmpfs /var
            mount -t tmpfs -o mode=755 tmpfs /run
            mkdir /run/sshd
            /usr/sbin/sshd -f "$1/sshd_config" -E "$1/log"
            """;

    private final Path root;
    private final Path directory;
    private final MemberNamespace namespace;

    /// Starts sshd with a known host key, and makes the members drop this machine's packets.
    public SshBastion(RealCluster cluster) throws IOException {
        root = cluster.root();
        directory = Files.createDirectory(root.resolve("bastion"));
        var subnet = cluster.privateSubnet();
        namespace = subnet.namespaceOf("bastion");
        var rules =
                """
                table ip testkit_bastion {
                    chain incoming {
                        type filter hook input priority 0; ip saddr %s drop
                    }
                }
                """
                        .formatted(subnet.hostAddress());
        for (var member : cluster.members()) {
            subnet.namespaceOf(member.name()).command("nft", "-f", "-").reading(rules).output();
        }
        newKey("host");
        Files.copy(newKey("client"), directory.resolve("authorized"));
        Files.writeString(
                knownHosts(),
                namespace.address() + " " + Files.readString(directory.resolve("host.pub")));
        configureClient();
        restart();
        System.setProperty(PROPERTY, config().toString());
    }

    /// Returns the file for `ssh -F` and `PILEUS_SSH_CONFIG`.
    public Path config() {
        return directory.resolve("ssh_config");
    }

    public Path knownHosts() {
        return directory.resolve("known");
    }

    /// Rewrites [#config], with lines that take precedence.
    public void configureClient(String... lines) throws IOException {
        Files.writeString(
                config(),
                String.join("\n", lines)
                        + """

                        Host bastion.test
                        HostName %s
                        Host *
                        IdentityFile %s
                        IdentitiesOnly yes
                        IdentityAgent none
                        KexAlgorithms curve25519-sha256
                        UserKnownHostsFile %s
                        """
                                .formatted(
                                        namespace.address(),
                                        directory.resolve("client"),
                                        knownHosts()));
    }

    /// Kills sshd and all its sessions, as a power cut would.
    public void stop() {
        Awaitility.await("sshd gone")
                .until(() -> {
                    namespace.killProcesses();
                    return !listens();
                });
    }

    /// Ends all sessions, and starts sshd with lines of `sshd_config` that take precedence.
    public void restart(String... lines) throws IOException {
        stop();
        var usual =
                LoopbackSsh.serverConfig(directory, 22).replace("127.0.0.1", namespace.address());
        Files.writeString(
                directory.resolve("sshd_config"),
                String.join("\n", lines) + "\nSetEnv HOME=/var\n" + usual);
        namespace
                .command(
                        "env",
                        HostTraces.MARK + "=" + root,
                        "unshare",
                        "--mount",
                        "--propagation=private",
                        "sh",
                        "-ec",
                        START,
                        "sh",
                        directory.toString())
                .output();
        Awaitility.await("sshd").until(this::listens);
    }

    /// Drops all packets of sshd, so that its sessions hang without being closed.
    public void unplug() {
        namespace.unplug();
    }

    public void reconnect() {
        namespace.reconnect();
    }

    public void changeHostKey() throws IOException {
        newKey("host");
        restart();
    }

    /// Returns an `ssh` command with [#config] and these arguments.
    public Command ssh(String... arguments) {
        return Command.of(
                Stream.concat(Stream.of("ssh", "-F", config().toString()), Stream.of(arguments))
                        .toList());
    }

    /// Returns the number of successful logins so far.
    public long logins() throws IOException {
        return Files.readAllLines(directory.resolve("log")).stream()
                .filter(line -> line.startsWith("Accepted "))
                .count();
    }

    /// Returns the running `ssh` clients that use [#config].
    public List<ProcessHandle> clients() {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    var info = process.info();
                    return info.command().orElse("").endsWith("/ssh")
                            && info.commandLine().orElse("").contains(config().toString());
                })
                .toList();
    }

    /// Kills the [#clients], and returns their number.
    public int killTunnels() {
        var clients = clients();
        clients.forEach(ProcessHandle::destroyForcibly);
        return clients.size();
    }

    private boolean listens() {
        return !namespace.command("ss", "-Hltn").output().isBlank();
    }

    private Path newKey(String name) throws IOException {
        var key = directory.resolve(name);
        Files.deleteIfExists(key);
        Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()).output();
        return directory.resolve(name + ".pub");
    }

    @Override
    public void close() {
        System.clearProperty(PROPERTY);
        stop();
    }
}
