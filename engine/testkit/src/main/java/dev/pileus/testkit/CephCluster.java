package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// A real Ceph with authentication: one monitor, one manager and one OSD that keeps its objects in
/// memory. It has no pools at first, and lives in a directory of its own; `/etc/ceph` is not used.
/// See [RealCeph].
public final class CephCluster implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofMinutes(2);

    /// The Debian package of each program that the cluster and the engine's drivers run.
    private static final Map<String, String> PACKAGES =
            Map.of(
                    "ceph-mon",
                    "ceph-mon",
                    "ceph-mgr",
                    "ceph-mgr",
                    "ceph-osd",
                    "ceph-osd",
                    "ceph-mds",
                    "ceph-mds",
                    "rbd",
                    "ceph-common",
                    "ceph-fuse",
                    "ceph-fuse",
                    "qemu-storage-daemon",
                    "qemu-utils qemu-system-common qemu-block-extra");

    private final HostTraces traces = HostTraces.inNewDirectory();
    private final Path root = traces.root();
    private final List<Process> daemons = new ArrayList<>();

    private CephCluster() {}

    /// Starts a cluster on 127.0.0.1.
    public static CephCluster start() {
        return reserve().startOn("127.0.0.1");
    }

    /// Returns a cluster that is not started yet, but whose [#environment] is known. Members in
    /// network namespaces need those variables before the host address on which Ceph will listen
    /// exists.
    public static CephCluster reserve() {
        HostTraces.eraseAbandoned();
        return new CephCluster();
    }

    /// Starts the daemons on an IPv4 address of this host, and waits until the OSD is up.
    ///
    /// @return this cluster
    public CephCluster startOn(String address) {
        try {
            configure(address);
            boot();
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /// Describes what this host lacks and how to get it; empty if it lacks nothing.
    static Optional<String> missing() {
        if (!ContainerTools.isRoot()) {
            return Optional.of("Ceph's clients need root: run the tests as root");
        }
        var packages =
                PACKAGES.keySet().stream()
                        .filter(program -> ProgramPaths.find(program).isEmpty())
                        .map(PACKAGES::get)
                        .sorted()
                        .toList();
        return packages.isEmpty()
                ? Optional.empty()
                : Optional.of("No Ceph: apt-get install " + String.join(" ", packages));
    }

    /// Returns the variables that lead Ceph's clients to this cluster, for
    /// [ClusterOptions#environment].
    public Map<String, String> environment() {
        return Map.of("CEPH_CONF", root.resolve("ceph.conf").toString());
    }

    /// Returns the environment for a Ceph client: [#environment], plus the marker variable by which
    /// [#close] finds and kills the client's process.
    public Map<String, String> clientEnvironment() {
        return Map.of(
                "CEPH_CONF",
                root.resolve("ceph.conf").toString(),
                "PATH",
                ProgramPaths.PATH,
                HostTraces.MARK,
                root.toString());
    }

    /// Creates a directory for clients. [#close] unmounts and deletes what is in it.
    public Path newDirectory() {
        try {
            return Files.createTempDirectory(root, "client");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot make a directory in " + root, e);
        }
    }

    /// Runs `ceph`, `rbd` or `rados` as the administrator, and returns the output.
    ///
    /// @throws Command.CommandFailedException if the command fails
    public String run(String... words) {
        return Command.of(words).in(clientEnvironment()).output();
    }

    /// Starts a metadata server, which serves the next file system that is created.
    public synchronized void startMetadataServer() {
        var name = "s" + daemons.size();
        var key = root.resolve(name + ".keyring").toString();
        run(
                "ceph",
                "auth",
                "get-or-create",
                "mds." + name,
                "mon",
                "allow profile mds",
                "mgr",
                "allow profile mds",
                "osd",
                "allow *",
                "mds",
                "allow *",
                "-o",
                key);
        launch("ceph-mds", name, "--keyring", key);
    }

    /// Creates a CephFS file system with a metadata server and the pools `NAME_meta` and
    /// `NAME_data`.
    public void createFileSystem(String name) {
        startMetadataServer();
        run("ceph", "osd", "pool", "create", name + "_meta", "4");
        run("ceph", "osd", "pool", "create", name + "_data", "4");
        run("ceph", "fs", "new", name, name + "_meta", name + "_data");
        await("file system " + name)
                .atMost(READY_WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> run("ceph", "fs", "get", name).contains("up:active"));
    }

    /// Stops all daemons with SIGSTOP, so that clients get no answer until [#resume].
    public void suspend() {
        signal("-STOP");
    }

    public void resume() {
        signal("-CONT");
    }

    private synchronized void signal(String signal) {
        daemons.forEach(daemon -> Command.of("kill", signal, Long.toString(daemon.pid())).output());
    }

    /// Ends the daemons and erases the cluster. Clients that still run hang until they are killed.
    @Override
    public void close() {
        traces.erase();
    }

    private void configure(String address) {
        var keyring = entry("mon.") + entry("client.admin") + entry("mgr.a") + entry("osd.0");
        try {
            Files.writeString(root.resolve("ceph.conf"), configuration(address));
            Files.writeString(root.resolve("keyring"), keyring);
            for (var daemon : List.of("mon", "mgr", "osd", "mds")) {
                Files.createDirectory(root.resolve(daemon));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure Ceph", e);
        }
    }

    private String configuration(String address) {
        var ofDaemons = "public addr = %s\nlog file = %s/$name.log".formatted(address, root);
        return """
        [global]
        fsid = %3$s
        mon host = v2:%2$s:%4$d
        keyring = %1$s/keyring
        run dir = %1$s
        crash dir = %1$s
        mon cluster log file = %1$s/cluster.log
        mon allow pool delete = true
        mon allow pool size one = true
        mon data avail crit = 0
        paxos propose interval = 0.05
        paxos min wait = 0.01
        osd pool default size = 1
        osd pool default pg autoscale mode = off
        mon max pg per osd = 2000
        osd crush chooseleaf type = 0
        osd objectstore = memstore
        memstore device bytes = 8589934592
        mgr initial modules =
        mgr stats period = 1
        [client]
        admin socket =
        log file =
        [mon]
        mon data = %1$s/mon
        log file = %1$s/$name.log
        [mgr]
        mgr data = %1$s/mgr
        %5$s
        [osd]
        osd data = %1$s/osd
        cluster addr = %2$s
        %5$s
        [mds]
        mds data = %1$s/mds
        %5$s
        """
                .formatted(root, address, UUID.randomUUID(), FreePorts.free(), ofDaemons);
    }

    private static String entry(String entity) {
        var key = Command.of("ceph-authtool", "--gen-print-key").output();
        var text = new StringBuilder("[%s]\nkey = %s\n".formatted(entity, key));
        List.of("mon", "mgr", "osd", "mds")
                .forEach(service -> text.append("caps %s = \"allow *\"\n".formatted(service)));
        return text.toString();
    }

    private void boot() {
        run("ceph-mon", "--mkfs", "-i", "a");
        launch("ceph-mon", "a");
        var osd = UUID.randomUUID().toString();
        run("ceph", "osd", "new", osd);
        run("ceph-osd", "--mkfs", "-i", "0", "--osd-uuid", osd);
        launch("ceph-osd", "0");
        launch("ceph-mgr", "a");
        await("OSD of " + root)
                .atMost(READY_WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> run("ceph", "osd", "stat").contains("1 up"));
    }

    private synchronized void launch(String program, String id, String... options) {
        var builder =
                new ProcessBuilder(
                                ProgramPaths.find(program).orElseThrow().toString(),
                                "--foreground",
                                "-i",
                                id)
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(options));
        builder.redirectOutput(root.resolve(program + "." + id + ".out").toFile());
        builder.environment().clear();
        builder.environment().putAll(clientEnvironment());
        try {
            daemons.add(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + program, e);
        }
    }
}
