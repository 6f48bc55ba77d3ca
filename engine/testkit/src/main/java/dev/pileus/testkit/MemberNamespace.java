package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The network and mount namespaces of one member, with the interface `eth0` on its cluster's
/// [PrivateSubnet]. An idle process holds them, so they outlast the member's daemon and end with
/// the cluster's processes.
final class MemberNamespace {
    /// The shell script of the idle process that holds the namespaces. It mounts a sysfs that shows
    /// this namespace's links, and keeps the control groups in it. Then it detaches this
    /// namespace's copies of other tests' mounts, which would keep their devices busy; making them
    /// private first keeps the originals mounted.
    private static final String HOLDER =
            """
            mount --make-rslave /sys
            cd /sys/fs/cgroup
            mount -t sysfs sysfs /sys
            mount --no-canonicalize --rbind . /sys/fs/cgroup
            cd /
            mount --make-slave "$(findmnt --first-only -no TARGET -T /tmp)"
            for other in $(findmnt -rno TARGET | grep -E '^/tmp/(pileus|junit)' | grep -v "^$1"); do
                { mount --make-rprivate "$other" && umount --lazy "$other"; } 2>/dev/null || true
            done
            echo ready
            exec sleep infinity
            """;

    private final ProcessHandle holder;
    private final PrivateSubnet subnet;
    private final String port;
    private final String address;

    private MemberNamespace(
            ProcessHandle holder, PrivateSubnet subnet, String port, String address) {
        this.holder = holder;
        this.subnet = subnet;
        this.port = port;
        this.address = address;
    }

    /// Creates a member's network and mount namespaces, and connects its `eth0` to the subnet's
    /// bridge with a veth pair.
    ///
    /// @param port the name of the link on the host's side
    static MemberNamespace create(Path root, PrivateSubnet subnet, String port, String address) {
        var holder = startHolder(root);
        var namespace = new MemberNamespace(holder, subnet, port, address);
        Command.of("ip", "-batch", "-")
                .reading(
                        """
                        link add %1$s type veth peer name eth0 netns %2$d
                        link set %1$s master %3$s up
                        """
                                .formatted(port, holder.pid(), subnet.bridge()))
                .output();
        namespace
                .command("ip", "-batch", "-")
                .reading(
                        """
                        link set lo up
                        address add %s/24 dev eth0
                        link set eth0 up
                        """
                                .formatted(address))
                .output();
        return namespace;
    }

    private static ProcessHandle startHolder(Path root) {
        var builder =
                new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "--propagation=unchanged",
                        "sh",
                        "-ec",
                        HOLDER,
                        "sh",
                        root.toString());
        builder.environment().putAll(Map.of("PATH", ProgramPaths.PATH, HostTraces.MARK, "" + root));
        try {
            var process = builder.redirectErrorStream(true).start();
            try (var output = process.inputReader()) {
                var line = output.readLine();
                if (!"ready".equals(line)) {
                    throw new IllegalStateException("Cannot create a namespace: " + line);
                }
            }
            return process.toHandle();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run unshare", e);
        }
    }

    String address() {
        return address;
    }

    /// Returns the `nsenter` prefix that runs a command in the member's namespaces without forking,
    /// so that the command keeps the PID.
    List<String> prefix() {
        return List.of("nsenter", "--target", Long.toString(holder.pid()), "--net", "--mount");
    }

    Command command(String... words) {
        return Command.of(Stream.concat(prefix().stream(), Stream.of(words)).toList())
                .in(Map.of("PATH", ProgramPaths.PATH, "LANG", "C.UTF-8"));
    }

    void cutOff() {
        var rules =
                """
                table ip testkit_cut {
                    chain incoming {
                        type filter hook prerouting priority -500;
                        iifname "eth0" ip saddr != %1$s drop
                    }
                    chain outgoing {
                        type filter hook postrouting priority 500;
                        oifname "eth0" ip daddr != %1$s drop
                    }
                }
                """
                        .formatted(subnet.hostAddress());
        command("nft", "-f", "-").reading(rules).output();
    }

    /// Drops all traffic of the member by disabling its bridge port; its own link stays up.
    void unplug() {
        Command.of("bridge", "link", "set", "dev", port, "state", "0").output();
    }

    void reconnect() {
        command("nft", "-f", "-")
                .reading("table ip testkit_cut\ndelete table ip testkit_cut\n")
                .output();
        Command.of("bridge", "link", "set", "dev", port, "state", "3").output();
    }

    /// Kills all processes in the network namespace and their descendants, which include the
    /// member's containers.
    void killProcesses() {
        var network = networkOf(holder);
        if (network.isEmpty()) {
            throw new IllegalStateException("The namespace of " + address + " has ended");
        }
        ProcessHandle.allProcesses()
                .filter(process -> !process.equals(holder) && network.equals(networkOf(process)))
                .flatMap(process -> Stream.concat(process.descendants(), Stream.of(process)))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static String networkOf(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid(), "ns/net")).toString();
        } catch (IOException ended) {
            return "";
        }
    }
}
