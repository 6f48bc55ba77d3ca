package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Product;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClientName;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SshBastion;
import dev.pileus.testkit.WriteWatch;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs against real daemons. Every command is one of [LoopbackHosts], which restarts a daemon and
/// never this machine.
class RollingIT {
    private static final Logger LOG = LoggerFactory.getLogger(RollingIT.class);
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Duration LONG = Duration.ofMinutes(3);
    static final RollingRequest.Limits LIMITS =
            new RollingRequest.Limits(LONG, LONG, LONG, Duration.ZERO, Duration.ofSeconds(1));

    @TempDir Path directory;

    @Test
    @RealIncus
    @RealIncus6
    void upgradesFiveMembersAndRestartsThemWithoutLosingQuorum() throws IOException {
        try (var cluster = Incus6Cluster.start(ClusterOptions.size(5));
                var hosts = new LoopbackHosts(cluster);
                var connection = overNetwork(cluster);
                var _ = new StalledLeaderRestarts(cluster, connection.api())) {
            cluster.launch("web", "m2", "-c", ConnectedRebootIT.SMALL);
            cluster.launch("db", "m4", "-c", "cluster.evacuate=stop");
            cluster.launch("cache", "m5", "-c", ConnectedRebootIT.SMALL);
            upgrade(cluster, hosts, connection);
            restart(cluster, hosts, connection);
        }
    }

    /// The sshd stands on m1: it is down while that member reboots.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @RealIncus
    void survivesTheLossOfItsTunnel(boolean socket) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces());
                var bastion = new SshBastion(cluster);
                var hosts = new LoopbackHosts(cluster);
                var connection = overSsh(cluster, socket);
                var runner = runner(connection)) {
            cluster.launch("web", "m2", "-c", ConnectedRebootIT.SMALL);
            hosts.keepAway("m1");
            var access = HostAccess.ssh("-J none " + hosts.destination());
            start(runner, request(Job.REBOOT, cluster, hosts).with(access));

            until(runner, _ -> cluster.client("operation", "list").contains("Evacuating"));
            assertThat(bastion.killTunnels()).isPositive();

            until(runner, _ -> hosts.reboots().contains("m1"));
            bastion.stop();
            until(runner, run -> run.waiting().toString().contains("opening.ssh.tunnel_broken"));
            var rebooted = hosts.reboots();
            await().during(Duration.ofSeconds(8))
                    .atMost(LONG)
                    .until(hosts::reboots, rebooted::equals);
            hosts.bringBack("m1");
            bastion.restart();

            finished(runner);
            assertThat(hosts.reboots()).containsExactlyInAnyOrderElementsOf(names(cluster));
            assertThat(connection.api().instances().list())
                    .singleElement()
                    .matches(one -> one.isUp() && one.location().equals("m2"));
        }
    }

    private ClusterConnection overSsh(RealCluster cluster, boolean socket) throws IOException {
        var address = "ssh://" + SshBastion.HOST;
        var connector = connector(directory).via(Route.parse(address));
        if (socket) {
            var found =
                    (Resolution.Found) connector.find(Target.parse(address + cluster.socket("m1")));
            return ((Opening.Opened) connector.open(found.connection())).cluster();
        }
        var token = cluster.issueTrustToken("rolling");
        return ((Opening.Opened)
                        connector.openWithToken(Connector.connection(token).orElseThrow(), token))
                .cluster();
    }

    private void upgrade(RealCluster cluster, LoopbackHosts hosts, ClusterConnection connection)
            throws IOException {
        var api = connection.api();
        long pid = api.instances().state("default", "web").pid();
        try (var runner = runner(connection)) {
            start(runner, request(Job.UPDATE, cluster, hosts));
            var run = finished(runner);

            assertThat(run.members()).allMatch(member -> member.versionBefore().startsWith("6.0."));
            assertThat(run.versions().oneVersion().orElseThrow()).startsWith("7.0.");
            assertThat(hosts.updates()).containsExactlyInAnyOrderElementsOf(names(cluster));
            assertThat(api.instances().state("default", "web").pid()).isEqualTo(pid);
            assertDump(Path.of(ShellJobs.backupFile(run, run.members().getFirst())));
            assertThat(runner.marker()).isEmpty();
        }
    }

    private void restart(RealCluster cluster, LoopbackHosts hosts, ClusterConnection connection) {
        var request = request(Job.REBOOT, cluster, hosts);
        var impatient =
                new RollingRequest.Limits(
                        LONG, Duration.ofSeconds(25), LONG, Duration.ZERO, LIMITS.poll());
        cluster.awaitOnline();
        try (var writes = new WriteWatch(cluster)) {
            String away;
            try (var first = runner(connection)) {
                away = start(first, request.with(impatient)).members().get(2).name();
                hosts.keepAway(away);
                until(first, _ -> !hosts.reboots().isEmpty());
            }
            try (var second = runner(connection)) {
                assertThat(second.load().orElseThrow().status()).isEqualTo(Status.INTERRUPTED);
                second.resume();
                until(
                        second,
                        run ->
                                run.hold()
                                        .filter(hold -> hold.members().contains(away))
                                        .isPresent());
                cluster.awaitStatus(away, MemberStatus.EVACUATED);
                int written = writes.written().size();
                await().atMost(LONG).until(() -> writes.written().size() > written + 2);

                assertThat(second.state().orElseThrow().hold().orElseThrow().kind())
                        .isEqualTo(Hold.Kind.OVERDUE);
                assertThat(hosts.reboots()).endsWith(away);
                var image =
                        new ApiClusterAccess(
                                        connection,
                                        directory,
                                        InstantSource.system(),
                                        ClusterImage::nothing)
                                .survey()
                                .image();
                assertThat(second.versions(image).members(Standing.SILENT)).containsExactly(away);

                hosts.bringBack(away);
                finished(second);
            }
            LOG.info(
                    "{} writes, the slowest took {}",
                    writes.written().size(),
                    Collections.max(writes.written()));
            assertThat(writes.failures()).isEmpty();
        }
        assertThat(hosts.reboots()).containsExactlyInAnyOrderElementsOf(names(cluster));
        assertThat(connection.api().instances().list())
                .allMatch(Instance::isUp)
                .extracting(one -> one.name() + "@" + one.location())
                .containsExactlyInAnyOrder("web@m2", "db@m4", "cache@m5");
    }

    @Test
    @RealPileus
    void restartsOurEngineThroughOneMembersSocket(@OwnCluster PileusCluster cluster)
            throws IOException {
        try (var hosts = new LoopbackHosts(cluster);
                var connection = overSocket(cluster, directory);
                var runner = runner(connection)) {
            cluster.launch("web", "m2", "-c", ConnectedRebootIT.SMALL);
            start(runner, request(Job.REBOOT, cluster, hosts));
            var run = finished(runner);

            assertThat(hosts.reboots()).containsExactlyInAnyOrderElementsOf(names(cluster));
            assertThat(connection.api().instances().list())
                    .singleElement()
                    .matches(one -> one.isUp() && one.location().equals("m2"));
            assertDump(directory.resolve("rolling/database-" + run.id() + ".sql"));
            assertThat(runner.marker()).isEmpty();
        }
    }

    @Test
    @RealIncus
    void provesARebootByHandByTheUptime(@OwnCluster IncusCluster cluster) throws IOException {
        var kernel =
                Stream.of(System.getProperty("os.version").split("\\D+", -1))
                        .limit(2)
                        .mapToInt(Integer::parseInt)
                        .toArray();
        assumeTrue(
                Arrays.compare(kernel, new int[] {6, 2}) >= 0 || "true".equals(System.getenv("CI")),
                "needs Linux 6.2");
        try (var hosts = new LoopbackHosts(cluster);
                var connection = overSocket(cluster, directory);
                var runner = runner(connection)) {
            start(runner, byHand("m3", hosts));
            until(
                    runner,
                    run ->
                            run.hold()
                                    .filter(hold -> hold.commands().containsKey("m3"))
                                    .isPresent());

            hosts.rebootWithNewUptime("m3");

            var reboot = finished(runner).member("m3").orElseThrow().state(Step.REBOOT);
            assertThat(reboot.note()).isEqualTo(Phrase.of("rollingrun.proof.uptime"));
        }
    }

    @Test
    @RealLxd
    void keepsASecondConsoleOutOfLxdAndAsksWhatItCannotProve(@OwnCluster LxdCluster cluster)
            throws IOException {
        var elsewhere = directory.resolve("elsewhere");
        try (var hosts = new LoopbackHosts(cluster);
                var connection = overSocket(cluster, directory);
                var runner = runner(connection);
                var other = RollingRunner.of(connection, elsewhere, InstantSource.system())) {
            assertThat(runner.plan(byHand("m1", hosts)).obstacles())
                    .as("the only voter")
                    .isNotEmpty();
            var earlier = other.plan(byHand("m2", hosts));
            start(runner, byHand("m2", hosts));

            assertThatThrownBy(() -> other.start(earlier, false))
                    .hasMessageContaining(ClientName.of(connection));
            assertThat(other.plan(earlier.request()).obstacles())
                    .contains(other.marker().orElseThrow().remark());
            var access =
                    new ApiClusterAccess(
                            connection, elsewhere, InstantSource.system(), ClusterImage::nothing);
            assertThatThrownBy(() ->
                            access.claim(new RunMarker("other", "x", Optional.empty()), false))
                    .isInstanceOf(RefusedException.class);

            until(
                    runner,
                    run ->
                            run.hold()
                                    .filter(hold -> hold.commands().containsKey("m2"))
                                    .isPresent());
            if (cluster.hasExtension("cluster_member_state")) {
                // From LXD 5.21 on, the uptime proves it.
                hosts.rebootWithNewUptime("m2");
            } else {
                cluster.stopDaemon("m2");
                cluster.startDaemon("m2");
                var asking =
                        until(
                                runner,
                                run ->
                                        run.hold()
                                                .filter(hold ->
                                                        hold.choices().contains(Choice.CONFIRM))
                                                .isPresent());
                assertThat(runner.choose(asking.hold().orElseThrow(), Choice.CONFIRM)).isTrue();
            }

            finished(runner);
            assertThat(other.marker()).isEmpty();
        }
    }

    private static RollingRequest byHand(String member, LoopbackHosts hosts) {
        return RollingRequest.of(Job.REBOOT, List.of(member), Product.INCUS)
                .with(commands(hosts))
                .with(HostAccess.BY_HAND)
                .with(LIMITS);
    }

    private static RollingRequest request(Job job, RealCluster cluster, LoopbackHosts hosts) {
        return RollingRequest.of(job, names(cluster), Product.INCUS)
                .with(commands(hosts))
                .with(HostAccess.ssh(hosts.destination()))
                .with(LIMITS);
    }

    static HostCommands commands(LoopbackHosts hosts) {
        return new HostCommands(
                hosts.stateDirectory(),
                hosts.backup(),
                hosts.download(),
                hosts.update(),
                hosts.reboot(),
                hosts.bootId(),
                "");
    }

    private static List<String> names(RealCluster cluster) {
        return cluster.members().stream().map(PeerMember::name).toList();
    }

    private RollingRunner runner(ClusterConnection connection) {
        var runner = RollingRunner.of(connection, directory, InstantSource.system());
        var last = new AtomicReference<>("");
        var _ =
                runner.subscribe(run -> {
                    var line = describe(run);
                    if (!line.equals(last.getAndSet(line))) {
                        LOG.info("{}", line);
                    }
                });
        return runner;
    }

    static String describe(RunState run) {
        var closed =
                run.waiting().stream()
                        .flatMap(one -> one.gates().stream())
                        .filter(gate -> !gate.isPassed())
                        .map(Gate::text);
        var reasons =
                run.hold().stream().flatMap(hold -> hold.remarks().stream()).map(Remark::sentences);
        return "%s %s %s %s %s"
                .formatted(
                        run.status(),
                        run.phase(),
                        run.turn(),
                        run.step(),
                        Stream.concat(closed, reasons).map(ENGLISH::text).toList());
    }

    /// Waits for a plan without obstacles, since a member may miss a probe on a busy machine.
    static RollingPlan start(RollingRunner runner, RollingRequest request) {
        var plan =
                await().atMost(LONG)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> runner.plan(request), RollingPlan::canStart);
        runner.start(plan, false);
        return plan;
    }

    static RunState finished(RollingRunner runner) {
        var run = until(runner, RunState::hasEnded);
        assertThat(run.status()).isEqualTo(Status.FINISHED);
        assertThat(run.leftBehind()).isEmpty();
        return run;
    }

    static RunState until(RollingRunner runner, Predicate<RunState> reached) {
        return await().atMost(Duration.ofMinutes(15))
                .failFast(() -> {
                    var run = runner.state().orElseThrow();
                    boolean stuck =
                            run.status() == Status.INTERRUPTED
                                    || run.hold().filter(hold -> !hold.isWatching()).isPresent();
                    assertThat(stuck).as(() -> describe(run)).isFalse();
                })
                .until(() -> runner.state().orElseThrow(), reached);
    }

    private static void assertDump(Path file) throws IOException {
        assertThat(Files.readString(file)).contains("CREATE TABLE", "'web'");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    private ClusterConnection overNetwork(RealCluster cluster) throws IOException {
        var token = cluster.issueTrustToken("rolling");
        return ((Opening.Opened)
                        connector(directory)
                                .openWithToken(Connector.connection(token).orElseThrow(), token))
                .cluster();
    }

    static ClusterConnection overSocket(RealCluster cluster, Path directory) throws IOException {
        var saved =
                new SavedConnection(
                        "test",
                        List.of(new Endpoint.Unix(cluster.socket("m1"))),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        return ((Opening.Opened) connector(directory).open(saved)).cluster();
    }

    private static Connector connector(Path directory) throws IOException {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        return new Connector(
                ConnectionBook.in(directory),
                () -> new FoundRemotes(List.of(), List.of()),
                new OwnIdentity(directory, maker, "test"),
                InstantSource.system());
    }
}
