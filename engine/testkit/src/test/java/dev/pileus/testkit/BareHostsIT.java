package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@RealHosts
class BareHostsIT {
    private static final long DISK = 64L << 20;
    private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";

    @Test
    void keepsFilesDisksAndUnitsOfAHostToItselfAndOverAPowerCut() {
        Traces traces;
        try (var hosts = BareHosts.start(2)) {
            var a = hosts.host("srv-a");
            var b = hosts.host("srv-b");
            assertThat(a.run("cat", "/proc/1/comm", "/proc/sys/kernel/hostname"))
                    .isEqualTo("systemd\nsrv-a");
            assertThat(a.run("systemctl", "is-system-running")).isEqualTo("running");
            assertThat(a.run("systemctl", "list-units", "--type=service", "--state=running", "-q"))
                    .hasLineCount(1)
                    .contains("systemd-journald");
            assertThat(a.run("findmnt", "-no", "VFS-OPTIONS", "/proc/sys")).startsWith("ro");
            assertThat(a.run("setpriv", "--dump"))
                    .contains("sys_admin")
                    .doesNotContain("sys_time", "sys_module", "sys_boot");

            var disk = a.addPartitionedDisk(DISK);
            assertThat(
                            a.run(
                                            "find", "/dev", "-type", "b", "!", "-name", "loop?",
                                            "!", "-name", "loop??")
                                    .lines())
                    .containsExactlyInAnyOrder(disk, disk + "p1", disk + "p2");
            assertThat(b.command("test", "-e", disk).run().exitCode()).isOne();
            a.run("truncate", "--size=1M", "/var/lib/ceph/block");
            var loop = a.run("losetup", "--find", "--show", "/var/lib/ceph/block");
            assertThat(a.run("lsblk", "-nplo", "NAME").lines())
                    .containsExactlyInAnyOrder(loop, disk, disk + "p1", disk + "p2");
            assertThat(b.run("lsblk", "--json"))
                    .isEqualToIgnoringWhitespace("{\"blockdevices\": []}");

            var unit = "/etc/systemd/system/bare-hosts-test.service";
            a.write(
                    unit,
                    "[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n");
            a.run("systemctl", "enable", "bare-hosts-test");
            assertThat(Path.of(unit)).doesNotExist();
            assertThat(b.command("test", "-e", unit).run().exitCode()).isOne();
            var boot = a.run("cat", BOOT_ID);
            a.powerOff();
            a.powerOn();
            assertThat(a.run("cat", BOOT_ID)).isNotEqualTo(boot);
            assertThat(a.run("systemctl", "is-active", "bare-hosts-test")).isEqualTo("active");
            assertThat(a.run("blockdev", "--getsize64", disk)).isEqualTo("" + DISK);
            assertThat(a.run("losetup", "--associated", "/var/lib/ceph/block")).isEmpty();
            a.reboot();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(a.journal()).contains("Stopped bare-hosts-test"));
            traces = new Traces(hosts.root(), disk);
            assertThat(traces.find()).hasSizeGreaterThan(3);
        }
        assertThat(traces.find()).isEmpty();
    }

    @Test
    void runsAContainerOnEachDaemonOverAReboot() throws IOException {
        Traces traces;
        try (var hosts = BareHosts.start(2)) {
            hosts.host("srv-a").startEngine();
            hosts.host("srv-b").startIncus();
            for (var host : hosts.servers()) {
                SocketChannel.open(UnixDomainSocketAddress.of(host.socket())).close();
                host.incus("storage", "create", "local", "dir").output();
                host.incus(
                                "network",
                                "create",
                                "br0",
                                "ipv4.address=10.9.0.1/24",
                                "ipv6.address=none")
                        .output();
                host.importBusybox();
                host.incus("launch", "busybox", "c1", "-s", "local", "-n", "br0").output();
                assertThat(host.incus("exec", "c1", "hostname").output()).isEqualTo("c1");
                host.reboot();
                host.awaitDaemon();
                var state = host.incus("list", "-c", "ns", "-f", "csv");
                await().atMost(Duration.ofMinutes(2)).until(state::output, "c1,RUNNING"::equals);
                assertThat(host.journal()).doesNotContain("Control process exited");
            }
            assertThat(hosts.admin().run("pileus-engine", "--help")).contains("sandbox");
            traces = new Traces(hosts.root(), hosts.admin().addDisk(DISK));
        }
        assertThat(traces.find()).isEmpty();
    }

    @Test
    @InIsolatedNetwork
    void putsAnIsolatedTestOnTheLan() throws IOException {
        assertThat(NetworkInterface.networkInterfaces().map(NetworkInterface::getName))
                .containsExactly("lo");
        try (var hosts = BareHosts.start(1);
                var socket = new MulticastSocket(5353)) {
            var host = hosts.host("srv-a");
            socket.joinGroup(
                    new InetSocketAddress(InetAddress.ofLiteral("224.0.0.251"), 0),
                    NetworkInterface.getByName("eth0"));
            socket.setSoTimeout(60_000);
            try (var sender =
                    host.spawn(
                            "bash",
                            "-c",
                            "echo Word?; read -r word; echo $word >/dev/udp/224.0.0.251/5353")) {
                sender.awaitOutput("Word\\?");
                sender.type("hello");
                assertThat(sender.awaitExit()).isZero();
            }
            var packet = new DatagramPacket(new byte[16], 16);
            socket.receive(packet);
            assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8))
                    .isEqualTo("hello\n");
            assertThat(packet.getAddress().getHostAddress()).isEqualTo(host.address());
            assertThat(host.run("ip", "route", "show", "default")).isEmpty();

            host.cutOff();
            assertThat(packet.getAddress().isReachable(200)).isFalse();
            host.reconnect();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> packet.getAddress().isReachable(1000));
        }
        assertThat(NetworkInterface.getByName("eth0")).isNull();
    }

    @Test
    void leavesNothingWhenTheJvmIsKilled() throws IOException {
        var builder =
                new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java", Owner.class.getName());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        var jvm = builder.redirectErrorStream(true).start();
        try {
            var words =
                    jvm.inputReader(UTF_8)
                            .lines()
                            .filter(line -> line.startsWith("started "))
                            .findFirst()
                            .orElseThrow()
                            .split(" ", -1);
            var traces = new Traces(Path.of(words[1]), words[2]);
            assertThat(traces.find()).hasSizeGreaterThan(3);
            jvm.toHandle().destroyForcibly();
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(traces.find()).isEmpty());
        } finally {
            jvm.destroyForcibly();
        }
    }

    /// Keeps a host with a disk until its input ends.
    static final class Owner {
        private Owner() {}

        static void main() throws IOException {
            try (var hosts = BareHosts.start(1)) {
                System.out.println(
                        "started " + hosts.root() + " " + hosts.host("srv-a").addDisk(DISK));
                System.in.readAllBytes();
            }
        }
    }

    /// The directory, control groups, mounts and disk of some hosts. A control group cannot be
    /// removed while it has a process.
    private record Traces(Path root, String disk) {
        List<String> find() {
            var script =
                    """
                    ls -d "$0"
                    find /sys/fs/cgroup -name "${0##*/}-*" -prune
                    grep -h "$0" /proc/self/mounts "/sys/block/${1##*/}/loop/backing_file"
                    """;
            return Command.of("sh", "-c", script, root.toString(), disk)
                    .run()
                    .output()
                    .lines()
                    .toList();
        }
    }
}
