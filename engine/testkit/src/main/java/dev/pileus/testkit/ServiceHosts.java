package dev.pileus.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/// Gives each member of a cluster in namespaces a host of its own: a host name, a process table and
/// an sshd on its address. Real Ceph and OVN daemons can run there, as on a production cluster.
public final class ServiceHosts implements AutoCloseable {
    private final RealCluster cluster;
    private final Path directory;
    private final List<Process> hosts = new ArrayList<>();

    /// Starts the hosts. Close this object before the cluster.
    ///
    /// @param environment further variables of each login
    public ServiceHosts(RealCluster cluster, Map<String, String> environment) throws IOException {
        this.cluster = cluster;
        directory = Files.createDirectory(cluster.root().resolve("services"));
        Files.createDirectories(Path.of("/run/sshd"));
        Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory + "/key")
                .output();
        Files.writeString(
                directory.resolve("ssh_config"),
                """
                IdentityFile %1$s/key
                UserKnownHostsFile %1$s/known
                StrictHostKeyChecking accept-new
                KexAlgorithms curve25519-sha256
                """
                        .formatted(directory));
        try (var script = ServiceHosts.class.getResourceAsStream("host-services.sh")) {
            Files.copy(Objects.requireNonNull(script), directory.resolve("host-services.sh"));
        }
        for (var member : cluster.members()) {
            start(member.name(), environment);
        }
    }

    private void start(String member, Map<String, String> environment) throws IOException {
        var home = Files.createDirectory(directory.resolve(member));
        var variables =
                environment.entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(" "));
        var config =
                Files.writeString(
                        home.resolve("sshd_config"),
                        """
                        HostKey %1$s/key
                        AuthorizedKeysFile %1$s/key.pub
                        PasswordAuthentication no
                        StrictModes no
                        PidFile none
                        SetEnv HOME=%2$s OVN_RUNDIR=%2$s OVS_RUNDIR=%2$s PATH=%2$s/bin:%3$s %4$s
                        """
                                .formatted(directory, home, ProgramPaths.PATH, variables));
        var words = new ArrayList<>(cluster.privateSubnet().namespaceOf(member).prefix());
        words.addAll(
                List.of(
                        "unshare",
                        "--uts",
                        "--pid",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-ec",
                        "hostname $0; exec /usr/sbin/sshd -D -e -f $1",
                        member + ".example",
                        config.toString()));
        var builder =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("sshd.log").toFile());
        builder.environment().put(HostTraces.MARK, cluster.root().toString());
        hosts.add(builder.start());
        Awaitility.await("sshd of " + member)
                .atMost(Duration.ofMinutes(1))
                .until(() -> ssh(member, "true").run().exitCode() == 0);
    }

    /// Returns the address at which the members reach this computer.
    public String hostAddress() {
        return cluster.privateSubnet().hostAddress();
    }

    /// Returns the `ssh` options and destination, in which `{address}` stands for a member's.
    public String destination() {
        return "-F " + directory + "/ssh_config root@{address}";
    }

    /// Returns the command that calls a function of `host-services.sh` on a host.
    public String call(String function) {
        return "bash " + directory + "/host-services.sh " + function;
    }

    /// Runs a command on a member's host, and returns its output.
    public String run(String member, String command) {
        return ssh(member, command).output();
    }

    /// Starts OVN with a database server and a chassis on each member, and creates the networks
    /// `uplink` and `ovn0`. Needs Incus 7.
    public void startOvn() {
        var names = cluster.members().stream().map(PeerMember::name).toList();
        for (var name : names) {
            run(
                    name,
                    call(
                            "install_ovn %s %s %s %s"
                                    .formatted(
                                            address(name),
                                            address(names.getFirst()),
                                            remotes(6641),
                                            remotes(6642))));
            cluster.clientAt(
                    name,
                    "config",
                    "set",
                    "network.ovs.connection=unix:" + directory.resolve(name) + "/db.sock");
            cluster.client(
                    "network",
                    "create",
                    "uplink",
                    "--type=physical",
                    "parent=br-uplink",
                    "--target=" + name);
        }
        cluster.client("config", "set", "network.ovn.northbound_connection=" + remotes(6641));
        cluster.client(
                "network",
                "create",
                "uplink",
                "--type=physical",
                "ipv4.gateway=192.0.2.1/24",
                "ipv4.ovn.ranges=192.0.2.10-192.0.2.50");
        cluster.client(
                "network",
                "create",
                "ovn0",
                "--type=ovn",
                "network=uplink",
                "ipv4.address=198.51.100.1/24",
                "ipv4.nat=true",
                "ipv6.address=none");
    }

    private String remotes(int port) {
        return cluster.members().stream()
                .map(one -> "tcp:" + address(one.name()) + ":" + port)
                .collect(Collectors.joining(","));
    }

    public String address(String member) {
        return cluster.privateSubnet().namespaceOf(member).address();
    }

    private Command ssh(String member, String command) {
        return Command.of(
                        "ssh", "-F", directory + "/ssh_config", "root@" + address(member), command)
                .within(Duration.ofMinutes(3));
    }

    /// Ends each host, and with it all that runs there.
    @Override
    public void close() {
        hosts.forEach(Process::destroyForcibly);
    }
}
