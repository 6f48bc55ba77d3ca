package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// `incus admin shutdown` on members of a cluster.
@RealPileus
@RealContainers
class ShutdownIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void membersHandOverAndEvacuateBeforeTheCommandReturns() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(4))) {
            cluster.launch("c1", "m2");
            cluster.client("config", "set", "core.shutdown_action=evacuate");

            shutDown(cluster, "m2");
            shutDown(cluster, "m1", "--force");

            // a write needs the majority
            cluster.clientAt("m4", "config", "set", "user.written=true");
            cluster.startDaemon("m1");
            cluster.startDaemon("m2");
            awaitRunning(cluster);
            assertThat(cluster.client("list", "-f", "csv", "-c", "L")).isNotEqualTo("m2");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> {
                        assertThat(cluster.clusterMember("m1").status()).isEqualTo("Online");
                        assertThat(cluster.clusterMember("m2").status()).isEqualTo("Evacuated");
                    });
            // "Evacuated" hides that m2 counts as offline until its next heartbeat
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> cluster.client("query", "/1.0?target=m2").contains("m2"));

            cluster.client("cluster", "restore", "m2", "--force");
            awaitRunning(cluster);
            for (var other : new String[] {"m1", "m3", "m4"}) {
                cluster.client("cluster", "set", other, "scheduler.instance=manual");
            }
            // without a target the member is not evacuated, so its instance returns with it
            shutDown(cluster, "m2");
            cluster.startDaemon("m2");
            awaitRunning(cluster);
            assertThat(cluster.client("list", "-f", "csv", "-c", "L")).isEqualTo("m2");

            cluster.members().parallelStream().forEach(one -> cluster.stopDaemon(one.name()));
            for (var member : cluster.members()) {
                assertNoErrors(member);
            }
        }
    }

    private static void awaitRunning(PileusCluster cluster) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(cluster.client("list", "-f", "csv", "-c", "ns"))
                                .isEqualTo("c1,RUNNING"));
    }

    /// Asserts that the daemon has released its directory when the command returns.
    private static void shutDown(PileusCluster cluster, String name, String... options)
            throws IOException {
        var member = cluster.member(name);
        var process = ProcessHandle.of(member.pid()).orElseThrow();
        var command = "admin shutdown " + String.join(" ", options);
        cluster.clientAt(name, command.strip().split(" ", -1));

        var file = member.socket().resolveSibling("daemon.lock");
        try (var lock = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertThat(lock.tryLock()).isNotNull();
        }
        assertThat(process.onExit()).succeedsWithin(TIMEOUT);
        assertNoErrors(member);
    }

    private static void assertNoErrors(PeerMember member) throws IOException {
        assertThat(Files.readAllLines(member.stateDir().resolveSibling(member.name() + ".out")))
                .as(member.name())
                .isNotEmpty()
                .noneMatch(line -> line.contains(" ERROR ") || line.startsWith("Exception"));
    }
}
