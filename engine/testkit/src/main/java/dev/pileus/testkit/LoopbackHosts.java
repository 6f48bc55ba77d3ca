package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Simulates the hosts of a real cluster's members, for tests of rolling maintenance. The reboot
/// and update commands run over a real sshd and only create a marker file, upon which this class
/// restarts that member's daemon. Containers keep running, and this machine is never rebooted or
/// updated.
///
/// In the command templates, `{member}` stands for a member's name.
public final class LoopbackHosts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackHosts.class);
    private static final long POLL_MILLIS = 100;

    private final RealCluster cluster;
    private final Path directory;
    private final LoopbackSsh ssh;
    private final Set<String> keptAway = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService hosts;

    /// Starts the sshd and the polling for each member's reboot and update commands. Close this
    /// object before the cluster.
    public LoopbackHosts(RealCluster cluster) throws IOException {
        this.cluster = cluster;
        directory = Files.createTempDirectory(cluster.root(), "hosts");
        ssh = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")));
        hosts = Executors.newScheduledThreadPool(cluster.members().size());
        for (var member : cluster.members()) {
            newBootId(member.name());
            var _ =
                    hosts.scheduleWithFixedDelay(
                            () -> serve(member.name()), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /// Returns the `ssh` options and destination, which are the same for every member.
    public String destination() {
        return ssh.host();
    }

    public String stateDirectory() {
        return cluster.root() + "/{member}";
    }

    /// Returns the command that prints a dump of the database, with the product's own tool.
    public String backup() {
        return switch (cluster) {
            case IncusCluster _ ->
                    "INCUS_DIR=%s %s admin sql global .dump"
                            .formatted(stateDirectory(), cluster.clientProgram());
            case LxdCluster _ ->
                    "LXD_DIR=%s %s sql global .dump"
                            .formatted(
                                    stateDirectory(),
                                    ProgramPaths.find(LxdPrograms.CHOSEN.program("lxd"))
                                            .orElseThrow());
            case PileusCluster _ -> {
                var launcher = Peer.PILEUS.daemonCommand(directory, directory).getFirst();
                var variables =
                        Peer.PILEUS.daemonEnvironment(cluster.root(), directory).entrySet().stream()
                                .map(one -> "%s='%s'".formatted(one.getKey(), one.getValue()))
                                .collect(Collectors.joining(" "));
                yield "%s %s engine sql global .dump --state-dir %s"
                        .formatted(variables, launcher, stateDirectory());
            }
        };
    }

    public String download() {
        return "echo downloaded for {member}";
    }

    /// Returns the shell command that simulates a package update: it restarts the daemon, as Incus
    /// 7 if it was Incus 6. Like a real package update, it ends only when the daemon is ready.
    public String update() {
        return order("update")
                + "; while [ -e %1$s/{member}.update ] && [ -d %1$s ]; do sleep 0.3; done"
                        .formatted(directory);
    }

    /// Returns the shell command that simulates a reboot by stopping and starting the daemon. It
    /// exits with 255, as `ssh` does when its connection is cut.
    public String reboot() {
        return order("reboot") + "; exit 255";
    }

    /// Returns the command that prints the boot id. It fails while the host is down.
    public String bootId() {
        return "cat " + directory + "/{member}.boot";
    }

    private String order(String kind) {
        return "echo {member} >> %1$s/%2$ss; touch %1$s/{member}.%2$s".formatted(directory, kind);
    }

    /// Returns the member's name for each reboot command run so far, in order.
    public List<String> reboots() {
        return lines("reboots");
    }

    /// Returns the member's name for each update command run so far, in order.
    public List<String> updates() {
        return lines("updates");
    }

    /// Keeps a member down after its next reboot, until [#bringBack].
    public void keepAway(String member) {
        keptAway.add(member);
    }

    public void bringBack(String member) {
        keptAway.remove(member);
    }

    /// Restarts a daemon as after a reboot by hand: it reports an uptime that begins now. Needs
    /// time namespaces that apply on `exec`, from Linux 6.2 on.
    public void rebootWithNewUptime(String member) {
        cluster.stopDaemon(member);
        cluster.daemon(member).resetUptime();
        cluster.startDaemon(member);
    }

    private void serve(String member) {
        try {
            var boot = directory.resolve(member + ".boot");
            if (Files.deleteIfExists(directory.resolve(member + ".reboot"))) {
                cluster.stopDaemon(member);
                Files.deleteIfExists(boot);
            }
            if (Files.notExists(boot) && !keptAway.contains(member)) {
                newBootId(member);
                supervise(member);
            }
            var update = directory.resolve(member + ".update");
            if (Files.exists(update)) {
                update(member);
                Files.delete(update);
            }
        } catch (IOException | RuntimeException failed) {
            LOG.warn("The host of {} has failed", member, failed);
        }
    }

    private void update(String member) {
        cluster.stopDaemon(member);
        var daemon = cluster.daemon(member);
        if (cluster instanceof Incus6Cluster) {
            daemon.useProgram(Path.of(Peer.INCUS.daemonCommand(directory, directory).getFirst()));
        }
        supervise(member);
    }

    /// Starts a daemon, and restarts it whenever it exits until it is ready, as systemd does. Incus
    /// 7 can exit at its first start after the migration from Incus 6, when no other member names
    /// the leader in time.
    private void supervise(String member) {
        Awaitility.await("daemon of " + member + " ready")
                .atMost(Duration.ofMinutes(5))
                .pollInSameThread()
                .until(() -> {
                    cluster.launchDaemon(member);
                    return cluster.daemon(member).isReady();
                });
    }

    private void newBootId(String member) throws IOException {
        var draft = Files.writeString(directory.resolve(member + ".new"), UUID.randomUUID() + "\n");
        Files.move(draft, directory.resolve(member + ".boot"), StandardCopyOption.ATOMIC_MOVE);
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(directory.resolve(file));
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        hosts.shutdownNow();
        ssh.close();
    }
}
