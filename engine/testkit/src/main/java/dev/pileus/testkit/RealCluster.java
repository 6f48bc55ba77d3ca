package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.DirectoryMounts;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// A cluster of real daemons on 127.0.0.1, with a storage pool `default` (dir) and an image
/// `busybox`. All its files are in one directory, and closing it leaves nothing behind; a shutdown
/// hook closes it if it is still open.
public abstract sealed class RealCluster implements AutoCloseable
        permits IncusCluster, LxdCluster, PileusCluster {
    /// Alias of the image that [#launch] uses.
    public static final String IMAGE = "busybox";

    private static final Logger LOG = LoggerFactory.getLogger(RealCluster.class);
    private static final Duration STATUS_WITHIN = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Peer peer;
    private final ClusterOptions options;
    private final HostTraces traces;
    private final Optional<PrivateSubnet> subnet;
    private final Map<String, DaemonProcess> daemons = new LinkedHashMap<>();
    private final Thread closing = new Thread(this::erase, "testkit-closing");
    private boolean closed;

    RealCluster(Peer peer, ClusterOptions options) {
        peer.missing()
                .ifPresent(what -> {
                    throw new IllegalStateException(what);
                });
        this.peer = peer;
        this.options = options;
        HostTraces.eraseAbandoned();
        this.traces = HostTraces.inNewDirectory();
        try {
            this.subnet =
                    options.namespaces()
                            ? Optional.of(PrivateSubnet.create(root()))
                            : Optional.empty();
            options.members().forEach(name -> daemons.put(name, newDaemon(name)));
        } catch (RuntimeException e) {
            traces.erase();
            throw e;
        }
    }

    private DaemonProcess newDaemon(String name) {
        var daemon = new DaemonProcess(peer, root(), name, options.environment());
        subnet.ifPresent(own -> daemon.runIn(own.namespaceOf(name)));
        return daemon;
    }

    /// Returns the members' subnet.
    ///
    /// @throws IllegalStateException without [ClusterOptions#inNamespaces]
    final PrivateSubnet privateSubnet() {
        return subnet.orElseThrow(
                () -> new IllegalStateException("The members have no namespaces"));
    }

    /// Forms an Incus or LXD cluster, with one retry: in rare cases their daemons exit while
    /// joining, which is no fault of the code under test.
    static <C extends RealCluster> C formPeers(Supplier<C> cluster) {
        var first = cluster.get();
        try {
            first.form();
            return first;
        } catch (RuntimeException e) {
            LOG.warn("A cluster did not form; another one is tried", e);
        }
        var second = cluster.get();
        second.form();
        return second;
    }

    /// Forms the cluster, and closes it on failure. Called by the factory methods after
    /// construction.
    final void form() {

        Runtime.getRuntime().addShutdownHook(closing);
        var began = System.nanoTime();
        try {
            new Formation(this, options).run();
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("Cannot prepare the cluster", e);
        } catch (RuntimeException e) {
            for (var daemon : daemons.values()) {
                e.addSuppressed(new IllegalStateException(daemon.describe()));
            }
            close();
            throw e;
        }
        LOG.info(
                "{} cluster of {} in {} after {} ms",
                peer.title(),
                options.members().size(),
                root(),
                Duration.ofNanos(System.nanoTime() - began).toMillis());
    }

    final void startDaemons() {
        daemons.values().forEach(this::start);
        daemons.values().forEach(DaemonProcess::awaitReady);
    }

    final boolean runsInstances() {
        return peer.runsInstances();
    }

    /// Returns the server configuration with this product's additional keys.
    Map<String, String> serverConfig(Map<String, String> wanted) {
        return wanted;
    }

    final void init(PeerMember member, String preseed) {
        Command.of(peer.init())
                .in(peer.clientEnvironment(root(), member.stateDir()))
                .reading(preseed)
                .output();
    }

    /// Returns the members in join order.
    public List<PeerMember> members() {
        return daemons.values().stream().map(DaemonProcess::member).toList();
    }

    /// Returns the member with this name.
    ///
    /// @throws IllegalArgumentException for a name that is not in [#members()]
    public PeerMember member(String name) {
        return daemon(name).member();
    }

    public Path socket(String member) {
        return member(member).socket();
    }

    /// Returns the members as the cluster's API reports them.
    ///
    /// @throws UncheckedIOException when the first running member does not answer, or refuses
    public List<ClusterMember> clusterMembers() {
        return firstUp().clusterMembers();
    }

    /// Returns the named member as the cluster's API reports it.
    ///
    /// @throws java.util.NoSuchElementException when the cluster has no such member
    public ClusterMember clusterMember(String name) {
        return clusterMembers().stream()
                .filter(member -> member.serverName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the stock client of this product and version, for tests that need it with a
    /// configuration of their own.
    public final Path clientProgram() {
        return ProgramPaths.find(peer.client()).orElseThrow();
    }

    /// Runs the stock client against the first member that is up, and returns what it printed.
    ///
    /// @throws CommandFailedException when it fails, with its standard error
    public final String client(String... arguments) {
        return run(firstUp().member(), arguments);
    }

    /// Returns the `metadata` of a member's answer to a GET request.
    ///
    /// @throws UncheckedIOException when the member does not answer, or refuses
    final JsonNode query(String member, String path) {
        return daemon(member).query(path);
    }

    /// Returns whether the servers have an API extension, for tests that run on several versions.
    public final boolean hasExtension(String name) {
        return server().path("api_extensions")
                .valueStream()
                .anyMatch(one -> one.asString().equals(name));
    }

    final JsonNode server() {
        return firstUp().query("/1.0");
    }

    private DaemonProcess firstUp() {
        return daemons.values().stream()
                .filter(DaemonProcess::isRunning)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No daemon is running"));
    }

    /// Runs the stock client against one member.
    ///
    /// @throws CommandFailedException when it fails, with its standard error
    public final String clientAt(String member, String... arguments) {
        return run(member(member), arguments);
    }

    private String run(PeerMember member, String... arguments) {
        var words = new ArrayList<String>(List.of(peer.client()));
        words.addAll(List.of(arguments));
        return Command.of(words).in(peer.clientEnvironment(root(), member.stateDir())).output();
    }

    /// Starts a container.
    ///
    /// @param more further arguments of `launch`: `-p PROFILE`, `-c KEY=VALUE`, `-d ...`
    public void launch(String name, String member, String... more) {
        var words = new ArrayList<String>(List.of("launch", IMAGE, name, "--target", member, "-q"));
        words.addAll(List.of(more));
        client(words.toArray(String[]::new));
    }

    /// Waits until an instance is stopped. After a start has failed, Incus reports the container as
    /// running until it has cleaned up, and refuses to start it meanwhile.
    public void awaitStopped(String instance) {
        await(instance + " stopped")
                .atMost(STATUS_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() -> client("list", instance, "-f", "csv", "-c", "s").equals("STOPPED"));
    }

    /// Stops a member's daemon with SIGTERM and waits for its exit; containers keep running.
    public void stopDaemon(String member) {
        daemon(member).stop();
    }

    /// Kills a member's daemon with SIGKILL to simulate a crash; containers keep running.
    public void killDaemon(String member) {
        daemon(member).kill();
    }

    /// Suspends a member's daemon with SIGSTOP until the returned handle is closed. This simulates
    /// a hang: its connections stay open but carry no data.
    public Closeable pause(String member) {
        var pid = Long.toString(member(member).pid());
        Command.of("kill", "-STOP", pid).output();
        return () -> Command.of("kill", "-CONT", pid).output();
    }

    /// Starts a member's daemon and waits until it answers; see [#awaitOnline()].
    public void startDaemon(String member) {
        start(daemon(member));
        daemon(member).awaitReady();
    }

    /// Sets a command, such as `env NAME=VALUE`, that executes a member's daemon from its next
    /// start on. The command must not fork.
    public void wrapDaemon(String member, String... wrapper) {
        daemon(member).runUnder(List.of(wrapper));
    }

    /// Starts a member's daemon without waiting, since one that lacks a quorum never becomes ready.
    public void launchDaemon(String member) {
        start(daemon(member));
    }

    /// Starts a daemon that belongs to no cluster yet, for tests of joining. From then on it is one
    /// of [#members()], and it ends with the cluster.
    public PeerMember startNewcomer(String name) {
        if (daemons.putIfAbsent(name, newDaemon(name)) != null) {
            throw new IllegalArgumentException("There is a member " + name + " already");
        }
        startDaemon(name);
        return member(name);
    }

    /// Kills a daemon that is not, or no longer, a cluster member, and drops it from [#members()].
    /// Puts its state away, so that a later newcomer of that name starts empty.
    public void dismiss(String newcomer) {
        var state = member(newcomer).stateDir();
        daemon(newcomer).kill();
        daemons.remove(newcomer);
        try {
            Files.move(state, state.resolveSibling(newcomer + "-lost-" + UUID.randomUUID()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot put away " + state, e);
        }
    }

    /// Restarts a member's daemon with an empty state directory. The member must already have been
    /// removed from the cluster.
    public PeerMember startAnew(String member) {
        dismiss(member);
        return startNewcomer(member);
    }

    /// Returns a command that runs in a member's namespaces, also while its daemon is down.
    public Command inside(String member, String... words) {
        return namespace(member).command(words);
    }

    /// Silently drops the packets between a member and all others. It still reaches the host.
    public void cutOff(String member) {
        namespace(member).cutOff();
    }

    /// Silently drops all packets of a member, also those to and from the host. Its Unix socket
    /// still works.
    public void unplug(String member) {
        namespace(member).unplug();
    }

    /// Undoes [#cutOff] and [#unplug].
    public void reconnect(String member) {
        namespace(member).reconnect();
    }

    /// Simulates a power failure: unplugs a member, then kills its daemon, its containers and all
    /// else that it runs. Its mounts and links stay. Call [#reconnect] before starting it again.
    public void powerOff(String member) {
        unplug(member);
        namespace(member).killProcesses();
        killDaemon(member);
    }

    /// Simulates the reinstallation of a host: cuts its power, drops its bridges and its state
    /// directory with the mounts below it, and starts an empty daemon. The cluster still lists the
    /// member. Other folders and disks stay.
    public PeerMember reinstall(String member) {
        var state = member(member).stateDir();
        powerOff(member);
        inside(
                        member,
                        "sh",
                        "-c",
                        "nft flush ruleset; for link in /sys/class/net/*/bridge; do link=${link%/*}; ip link delete ${link##*/}; done; true")
                .output();
        try {
            new DirectoryMounts(state).release();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot release the mounts of " + member, e);
        }
        reconnect(member);
        return startAnew(member);
    }

    private MemberNamespace namespace(String member) {
        return privateSubnet().namespaceOf(member(member).name());
    }

    private synchronized void start(DaemonProcess daemon) {
        if (closed) {
            throw new IllegalStateException("The cluster is closed");
        }
        daemon.start();
    }

    /// Waits until every member is Online and has been heard from since its restart. Before that,
    /// its status rests on an old heartbeat and may still turn Offline.
    public void awaitOnline() {
        awaitMembers("online", members -> members.stream().allMatch(this::staysOnline));
    }

    /// Waits for a new heartbeat of every member; only on Incus and LXD.
    public void awaitHeartbeats() {
        var now = InstantSource.system().instant();
        awaitMembers(
                "heard",
                all -> all.stream().allMatch(one -> peer.hasHeard(this, one.serverName(), now)));
    }

    private boolean staysOnline(ClusterMember member) {
        var name = member.serverName();
        var restart = Optional.ofNullable(daemons.get(name)).flatMap(DaemonProcess::restartedAt);
        return member.condition() == MemberStatus.ONLINE
                && restart.map(time ->
                                peer.hasHeard(this, name, time)
                                        && !peer.refusesForwarding(this, name))
                        .orElse(true);
    }

    /// Waits up to 60 s until the cluster reports this status for a member. Offline takes a little
    /// longer than the offline threshold.
    public void awaitStatus(String member, MemberStatus status) {
        awaitMembers(
                "%s: %s".formatted(member, status),
                members ->
                        members.stream()
                                .filter(one -> one.serverName().equals(member))
                                .anyMatch(one -> one.condition() == status));
    }

    private void awaitMembers(String state, Predicate<List<ClusterMember>> reached) {
        await("members of %s %s".formatted(root(), state))
                .atMost(STATUS_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> reached.test(clusterMembers()));
    }

    /// Starts all daemons, deletes the instances of the default project and restores evacuated
    /// members. Other objects and settings stay as they are.
    ///
    /// @throws IllegalStateException when members have joined or left
    public void tidy() {
        startDaemons();
        deleteInstances();
        restoreEvacuated();
        var present = clusterMembers().stream().map(ClusterMember::serverName).toList();
        if (!present.equals(List.copyOf(daemons.keySet()))) {
            throw new IllegalStateException("Not the members any more that were started");
        }
        awaitOnline();
    }

    private void deleteInstances() {
        if (!runsInstances()) {
            return;
        }
        var instances = client("list", "-f", "csv", "-c", "n").lines().toList();
        if (!instances.isEmpty()) {
            var words = new ArrayList<String>(List.of("delete", "-f"));
            words.addAll(instances);
            client(words.toArray(String[]::new));
        }
    }

    private void restoreEvacuated() {
        for (var member : clusterMembers()) {
            if (member.condition() == MemberStatus.EVACUATED) {
                client("cluster", "restore", member.serverName(), "--force");
            }
        }
    }

    /// SHA-256 of the certificate that all members present, in hex.
    public String fingerprint() {
        return certificate().fingerprint();
    }

    /// The certificate that all members present.
    public X509Certificate clusterCertificate() {
        return certificate().read();
    }

    private CertificateFile certificate() {
        return new CertificateFile(members().getFirst().stateDir().resolve("cluster.crt"));
    }

    /// A token with which a client certificate becomes trusted, issued by the first member.
    public abstract String issueTrustToken(String clientName);

    /// A token with which a further member can join.
    public String joinToken(String memberName) {
        return lastLine(client("cluster", "add", memberName));
    }

    static String lastLine(String text) {
        return text.lines().reduce("", (before, line) -> line);
    }

    /// Kills all daemons and containers, and removes the cluster's mounts, bridges and files.
    @Override
    public void close() {
        erase();
        if (!Thread.currentThread().equals(closing)) {
            try {
                Runtime.getRuntime().removeShutdownHook(closing);
            } catch (IllegalStateException shuttingDown) {
                LOG.debug("Closed while the JVM is shutting down");
            }
        }
    }

    private synchronized void erase() {
        if (!closed) {
            closed = true;
            daemons.values().forEach(DaemonProcess::kill);
            traces.erase();
        }
    }

    /// The directory of the whole cluster.
    public Path root() {
        return traces.root();
    }

    final DaemonProcess daemon(String member) {
        var daemon = daemons.get(member);
        if (daemon == null) {
            throw new IllegalArgumentException(
                    "No member " + member + " among " + daemons.keySet());
        }
        return daemon;
    }
}
