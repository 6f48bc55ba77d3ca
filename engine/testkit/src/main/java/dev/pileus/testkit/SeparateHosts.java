package dev.pileus.testkit;

import dev.pileus.testkit.Formation.TestPreseed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A cluster of `srv-a` to `srv-c`, each on a [BareHost] with its own sshd, and with the pool and
/// the image of a [RealCluster]. Except in [#withSystemd], they have no systemd: their `systemctl`
/// and `reboot` are a script of the kit, so the console's default commands act on one simulated
/// host only.
///
/// Mark the test with [RealHosts] and [InIsolatedNetwork].
public final class SeparateHosts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SeparateHosts.class);
    private static final int SSH_PORT = 22;

    private static final String SSH_UNIT =
            """
            [Service]
            RuntimeDirectory=sshd
            ExecStart=/usr/sbin/sshd -D -f /etc/testkit/sshd_config
            [Install]
            WantedBy=multi-user.target
            """;

    private final BareHosts hosts;
    private final ScheduledExecutorService firmware = Executors.newSingleThreadScheduledExecutor();

    private SeparateHosts(BareHost.Init init) {
        hosts = new BareHosts(init);
    }

    /// Forms a cluster of Incus 7.
    public static SeparateHosts ofIncus() throws IOException {
        return start(BareDaemon.INCUS, BareHost.Init.SCRIPT, _ -> {});
    }

    /// Forms a cluster of our engine.
    public static SeparateHosts ofEngine() throws IOException {
        return start(BareDaemon.ENGINE, BareHost.Init.SCRIPT, _ -> {});
    }

    /// Forms a cluster on hosts with a real systemd and journal. Their `reboot` leaves them off.
    public static SeparateHosts withSystemd(BareDaemon daemon) throws IOException {
        return start(daemon, BareHost.Init.SYSTEMD, daemon::awaitReadiness);
    }

    /// Forms such a cluster, and prepares each host before its daemon's first start.
    public static SeparateHosts withSystemd(BareDaemon daemon, Consumer<BareHost> prepare)
            throws IOException {
        return start(daemon, BareHost.Init.SYSTEMD, prepare.andThen(daemon::awaitReadiness));
    }

    /// Forms such a cluster with another number of members than three.
    public static SeparateHosts withSystemd(BareDaemon daemon, int members) throws IOException {
        return start(daemon, BareHost.Init.SYSTEMD, daemon::awaitReadiness, members);
    }

    /// Forms such a cluster of an older version; see [BareDaemon#update].
    public static SeparateHosts beforeUpdate(BareDaemon daemon) throws IOException {
        return start(daemon, BareHost.Init.SYSTEMD, daemon::useOlderVersion);
    }

    private static SeparateHosts start(
            BareDaemon daemon, BareHost.Init init, Consumer<BareHost> prepare) throws IOException {
        return start(daemon, init, prepare, 3);
    }

    private static SeparateHosts start(
            BareDaemon daemon, BareHost.Init init, Consumer<BareHost> prepare, int members)
            throws IOException {
        if (!IsolatedJvm.isCurrent()) {
            throw new IllegalStateException("Mark the test with @InIsolatedNetwork");
        }
        var started = new SeparateHosts(init);
        try {
            started.boot(init, members);
            started.servers().forEach(prepare);
            started.hosts.startDaemons(daemon);
            started.form(daemon);
            return started;
        } catch (IOException | RuntimeException e) {
            try (started) {
                throw e;
            }
        }
    }

    private void boot(BareHost.Init init, int members) throws IOException {
        var ssh = Files.createDirectory(hosts.root().resolve("ssh"));
        LoopbackSsh.writeLogin(ssh, SSH_PORT);
        Files.writeString(ssh.resolve("sshd_config"), LoopbackSsh.keyOnly(Path.of("/etc/testkit")));
        hosts.boot(members);
        for (var host : servers()) {
            // Without ARP, packets to a host that is off or cut off vanish; see `init.sh`.
            var mac = host.run("cat", "/sys/class/net/eth0/address");
            Command.of("ip", "neighbour", "replace", host.address(), "lladdr", mac, "dev", "eth0")
                    .output();
            if (init == BareHost.Init.SYSTEMD) {
                startSshd(host, ssh);
            }
        }
        var _ =
                firmware.scheduleWithFixedDelay(
                        this::completeReboots, 0, 100, TimeUnit.MILLISECONDS);
    }

    private static void startSshd(BareHost host, Path files) throws IOException {
        for (var name : List.of("sshd_config", "host", "authorized")) {
            host.write("/etc/testkit/" + name, Files.readString(files.resolve(name)));
        }
        host.write("/etc/systemd/system/testkit-ssh.service", SSH_UNIT);
        host.run(
                "sh",
                "-ec",
                """
                chmod 600 /etc/testkit/host
                rm -f /root/.bashrc
                systemctl enable --now testkit-ssh
                """);
    }

    private void completeReboots() {
        try {
            servers().forEach(BareHost::unplugIfHalted);
            servers().stream().filter(BareHost::awaitsBoot).forEach(BareHost::powerOn);
        } catch (RuntimeException failed) {
            LOG.error("A host does not boot again", failed);
        }
    }

    private void form(BareDaemon daemon) {
        var first = servers().getFirst();
        preseed(first, daemon).reading(TestPreseed.bootstrap(member(first))).output();
        first.incus("profile", "unset", "default", "security.privileged").output();
        var threshold = ClusterOptions.SHORTEST_OFFLINE_THRESHOLD.toSeconds();
        first.incus("config", "set", "cluster.offline_threshold=" + threshold).output();
        for (var host : servers().subList(1, servers().size())) {
            var token = RealCluster.lastLine(first.incus("cluster", "add", host.name()).output());
            preseed(host, daemon).reading(TestPreseed.join(member(host), token)).output();
        }
        first.importBusybox();
    }

    private static Command preseed(BareHost host, BareDaemon daemon) {
        return daemon == BareDaemon.LXD
                ? host.command("lxd", "init", "--preseed")
                : host.incus("admin", "init", "--preseed");
    }

    private static PeerMember member(BareHost host) {
        var address = URI.create("https://" + host.address() + ":8443");
        var state = host.socket().resolveSibling("");
        return new PeerMember(host.name(), address, host.socket(), state, -1, state);
    }

    /// Boots one more host with an sshd and a standalone Incus 7. Needs [#withSystemd].
    public BareHost addNewcomer(String name) throws IOException {
        var host = hosts.add(name);
        startSshd(host, sshConfig().resolveSibling(""));
        host.startIncus();
        return host;
    }

    /// Returns the file for `ssh -F` and `PILEUS_SSH_CONFIG`.
    public Path sshConfig() {
        return hosts.root().resolve("ssh/ssh_config");
    }

    public List<BareHost> servers() {
        return hosts.servers();
    }

    public BareHost host(String name) {
        return hosts.host(name);
    }

    /// Returns the `ssh` options and destination that log in as root.
    ///
    /// @param address a host's address, or a placeholder for it
    public String destination(String address) {
        return "-F %s root@%s".formatted(sshConfig(), address);
    }

    /// Splits the network until [#heal()]: the test and this host reach only each other. Packets
    /// between the two sides are dropped, and all links stay up.
    public void splitOff(BareHost host) {
        hosts.lan().configureSwitch("link set test master lan1\n");
        host.plugInto("lan1");
    }

    public void heal() {
        servers().stream().filter(BareHost::isOn).forEach(BareHost::reconnect);
        hosts.lan().configureSwitch("link set test master lan0\n");
    }

    /// Removes the hosts; see [BareHosts#close()].
    @Override
    public void close() {
        firmware.close();
        hosts.close();
    }
}
