package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Product;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.members.maintenance.LeaderHeartbeat;
import dev.pileus.model.members.maintenance.MaintenanceResult;
import dev.pileus.model.members.maintenance.MaintenanceRun;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reboots the member that the console is connected through, which then answers before the leader
/// has its heartbeat. `PILEUS_REBOOT_ROUNDS` sets the number of rolling reboots.
class ConnectedRebootIT {
    private static final int ROUNDS =
            Integer.parseInt(System.getenv().getOrDefault("PILEUS_REBOOT_ROUNDS", "1"));
    private static final Duration LONG = Duration.ofMinutes(3);

    /// Without a limit, an unmeasured container counts with all memory that this host uses.
    static final String SMALL = "limits.memory=64MiB";

    @TempDir Path directory;

    @Test
    @RealIncus
    void bringsEveryInstanceHomeRunning(@OwnCluster IncusCluster cluster) throws IOException {
        rebootFirstMember(cluster);
    }

    @Test
    @RealLxd
    void bringsEveryInstanceHomeRunningOnLxd(@OwnCluster({"m1", "m2", "m3"}) LxdCluster cluster)
            throws IOException {
        rebootFirstMember(cluster);
    }

    private void rebootFirstMember(RealCluster cluster) throws IOException {
        try (var hosts = new LoopbackHosts(cluster);
                var connection = RollingIT.overSocket(cluster, directory);
                var runner = RollingRunner.of(connection, directory, InstantSource.system())) {
            cluster.launch("web", "m1", "-c", SMALL);
            cluster.launch("db", "m1", "-c", SMALL);
            cluster.launch("pinned", "m1", "-c", "cluster.evacuate=stop");
            var request =
                    RollingRequest.of(Job.REBOOT, List.of("m1"), Product.INCUS)
                            .with(RollingIT.commands(hosts))
                            .with(HostAccess.ssh(hosts.destination()))
                            .with(RollingIT.LIMITS);
            for (int round = 1; round <= ROUNDS; round++) {
                hosts.keepAway("m1");
                RollingIT.start(runner, request);
                RollingIT.until(runner, run -> run.member("m1").orElseThrow().boot().isPresent());
                awaitStaleHeartbeat(cluster);
                hosts.bringBack("m1");
                RollingIT.finished(runner);

                assertThat(hosts.reboots()).hasSize(round);
                assertThat(instances(cluster))
                        .as("round %d", round)
                        .isEqualTo("db,RUNNING,m1\npinned,RUNNING,m1\nweb,RUNNING,m1");
            }
        }
    }

    @Test
    @RealIncus
    void aPlainRestoreWaitsForTheHeartbeatAndStartsWhatItsFailureStopped(
            @OwnCluster IncusCluster cluster) throws IOException, InterruptedException {
        try (var server = Peers.overSocket(cluster, "m1")) {
            cluster.launch("web", "m1", "-c", SMALL);
            cluster.launch("idle", "m1");
            cluster.client("stop", "-f", "idle");
            cluster.client("cluster", "evacuate", "--force", "m1");
            var away = instances(cluster);
            var plan =
                    RestoreForecast.of(
                            FreshImage.read(
                                    server, HealthChecks.PARTS, LONG, InstantSource.system()),
                            "m1",
                            RestoreMode.EVERYTHING);

            var blocked = blockVolumes(cluster, "web", "idle");
            assertThat(restore(server, plan).ending())
                    .isInstanceOf(MaintenanceResult.Ending.MoveFailed.class);
            assertThat(instances(cluster)).isEqualTo(away).contains("web,RUNNING", "idle,STOPPED");
            for (var path : blocked) {
                Files.deleteIfExists(path);
            }

            cluster.stopDaemon("m1");
            awaitStaleHeartbeat(cluster);
            cluster.startDaemon("m1");
            assertThat(restore(server, plan).ending())
                    .isEqualTo(new MaintenanceResult.Ending.Done());
            assertThat(instances(cluster)).isEqualTo("idle,STOPPED,m1\nweb,RUNNING,m1");
        }
    }

    /// The warnings are deleted, since a new leader does not always see a heartbeat fail.
    @Test
    @RealIncus
    void doubtsTheHeartbeatOfADaemonThatHasJustStarted(@OwnCluster IncusCluster cluster) {
        try (var server = Peers.overSocket(cluster, "m1")) {
            await().atMost(LONG).until(() -> !LeaderHeartbeat.read(server, "m1").doubtful());
            cluster.stopDaemon("m1");
            cluster.startDaemon("m1");
            server.warnings().list().forEach(one -> server.warnings().delete(one.uuid()));

            assertThat(LeaderHeartbeat.read(server, "m1").doubtful()).isTrue();
            assertThat(LeaderHeartbeat.await(server, "m1", () -> true)).isEmpty();
            assertThat(server.members().get("m1").value().condition())
                    .isEqualTo(MemberStatus.ONLINE);
        }
    }

    private static MaintenanceResult restore(ServerApi server, RestoreForecast plan) {
        return new MaintenanceRun(server).carryOut(plan);
    }

    /// Puts a directory where each volume would arrive on m1, which then refuses the move.
    private static List<Path> blockVolumes(RealCluster cluster, String... instances)
            throws IOException {
        var containers = cluster.socket("m1").resolveSibling("storage-pools/default/containers");
        var paths = List.of(instances).stream().map(containers::resolve).toList();
        for (var path : paths) {
            Files.createDirectory(path);
        }
        return paths;
    }

    /// Waits until the heartbeat of m1 in the database is older than the offline threshold.
    private static void awaitStaleHeartbeat(RealCluster cluster) {
        var query =
                "SELECT 'stale' || count(*) FROM nodes WHERE name = 'm1' AND"
                        + " (julianday('now') - julianday(heartbeat)) * 86400 > "
                        + (ClusterOptions.SHORTEST_OFFLINE_THRESHOLD.toSeconds() + 2);
        var body = "{\"database\": \"global\", \"query\": \"%s\"}".formatted(query);
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() ->
                        cluster.clientAt("m2", "query", "-X", "POST", "-d", body, "/internal/sql")
                                .contains("stale1"));
    }

    private static String instances(RealCluster cluster) {
        return cluster.client("list", "-f", "csv", "-c", "nsL");
    }
}
