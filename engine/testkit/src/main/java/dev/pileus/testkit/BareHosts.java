package dev.pileus.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Simulates freshly installed servers on one LAN that passes multicast and has no route out. Each
/// has its own namespaces, files and systemd; see [BareHost]. The JVM of a test marked
/// [InIsolatedNetwork] is connected to the LAN too. Mark the test with [RealHosts]. Thread-safe.
public final class BareHosts implements AutoCloseable {
    /// The subnet of the LAN. Servers get the addresses from 10.232.0.11 on.
    public static final String SUBNET = BareLan.address(0) + "/24";

    /// The address of a test that runs [InIsolatedNetwork], on its interface `eth0`.
    public static final String TEST_ADDRESS = BareLan.address(2);

    private static final Logger LOG = LoggerFactory.getLogger(BareHosts.class);
    private static final String ADMIN = "admin";
    private static final int ADMIN_NUMBER = 10;

    private final BareLan lan = BareLan.create();
    private final List<BareHost> hosts = new CopyOnWriteArrayList<>();
    private final BareHost.Init init;
    private boolean testConnected;
    private boolean closed;

    BareHosts(BareHost.Init init) {
        this.init = init;
    }

    /// Boots servers named `srv-a`, `srv-b` and so on, without daemons and disks.
    public static BareHosts start(int count) {
        var started = new BareHosts(BareHost.Init.SYSTEMD);
        try {
            started.boot(count);
            return started;
        } catch (RuntimeException e) {
            try (started) {
                throw e;
            }
        }
    }

    void boot(int count) {
        if (IsolatedJvm.isCurrent()) {
            connectTest();
        }
        for (int index = 0; index < count; index++) {
            create("srv-" + (char) ('a' + index), ADMIN_NUMBER + 1 + index).beginBoot();
        }
        hosts.forEach(BareHost::awaitBoot);
    }

    /// Boots one more server.
    public synchronized BareHost add(String name) {
        var host = create(name, ADMIN_NUMBER + 1 + servers().size());
        host.powerOn();
        return host;
    }

    /// Returns the host that simulates the administrator's workstation, at 10.232.0.10, and boots
    /// it at the first call. It is not among the [#servers()].
    public synchronized BareHost admin() {
        if (hosts.stream().noneMatch(host -> host.name().equals(ADMIN))) {
            create(ADMIN, ADMIN_NUMBER).powerOn();
        }
        return host(ADMIN);
    }

    /// Returns the servers in the order of their addresses.
    public List<BareHost> servers() {
        return hosts.stream().filter(host -> !host.name().equals(ADMIN)).toList();
    }

    public BareHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No host " + name));
    }

    /// Starts our engine on all servers at once, and waits until each answers.
    public void startEngines() {
        startDaemons(BareDaemon.ENGINE);
    }

    /// Starts Incus 7 on all servers at once, and waits until each answers.
    public void startIncus() {
        startDaemons(BareDaemon.INCUS);
    }

    void startDaemons(BareDaemon daemon) {
        var servers = servers();
        servers.forEach(server -> server.beginDaemon(daemon));
        servers.forEach(BareHost::awaitDaemon);
    }

    BareLan lan() {
        return lan;
    }

    Path root() {
        return lan.root();
    }

    private BareHost create(String name, int number) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9-]{0,39}")
                || hosts.stream().anyMatch(host -> host.name().equals(name))) {
            throw new IllegalArgumentException("Invalid or taken host name: " + name);
        }
        lan.register("host", name);
        var host = new BareHost(lan, init, name, number);
        hosts.add(host);
        return host;
    }

    private synchronized void connectTest() {
        Command.of("ip", "-batch", "-")
                .reading(
                        """
                        link add eth0 address 02:70:00:00:00:02 type veth peer name test netns %s
                        address add %s/24 broadcast + dev eth0
                        link set eth0 up
                        route add 224.0.0.0/4 dev eth0
                        """
                                .formatted(lan.switchNamespace(), TEST_ADDRESS))
                .output();
        testConnected = true;
        lan.configureSwitch("link set test master lan0 up\n");
    }

    /// Saves each host's journal below `target/bare-hosts`, and removes the hosts with all their
    /// processes, mounts, loop devices, control groups and links.
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            saveJournals();
            if (testConnected) {
                lan.configureSwitch("link delete test\n");
            }
        } finally {
            lan.erase();
        }
    }

    private void saveJournals() {
        var folder = Path.of("target", "bare-hosts").resolve(root().getFileName()).toAbsolutePath();
        try {
            Files.createDirectories(folder);
            for (var host : hosts) {
                Files.writeString(folder.resolve(host.name() + ".log"), host.journal());
            }
            LOG.info("The journals of the hosts are in {}", folder);
        } catch (IOException e) {
            LOG.warn("Cannot save the journals in {}", folder, e);
        }
    }
}
