package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The margin that a full root disk on btrfs gets while its container starts.
@RealPileus
@RealContainers
@RealBtrfs
class FullRootDiskIT {
    private static final long SIZE = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void isTakenAwayAfterEveryOutcomeOfTheStart() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            cluster.incus("storage", "create", "fast", "btrfs", "size=1GiB", "--target", "m1");
            cluster.incus("storage", "create", "fast", "btrfs");
            cluster.incus("storage", "set", "fast", "volume.size=" + SIZE);
            cluster.launch("c1", "m1", "-s", "fast");
            cluster.incus(
                    "exec",
                    "c1",
                    "--",
                    "sh",
                    "-c",
                    "dd if=/dev/urandom of=/root/big bs=64k count=400; sync");
            cluster.incus("stop", "--force", "c1");
            // Leaves the volume as the only place that knows its size.
            cluster.incus("storage", "unset", "fast", "volume.size");
            assertThat(limit(cluster)).isEqualTo(SIZE);

            cluster.incus("config", "set", "c1", "raw.lxc=lxc.hook.pre-start = false");
            assertThatThrownBy(() -> cluster.incus("start", "c1")).hasMessageContaining("start");
            assertThat(limit(cluster)).isEqualTo(SIZE);

            killDuringAStart(cluster);
            cluster.startDaemon("m1");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(containers(cluster).toFile().list()).containsExactly("c1"));
            assertThat(limit(cluster)).isEqualTo(SIZE);
        }
    }

    private static void killDuringAStart(PileusCluster cluster) throws IOException {
        var gate = cluster.root().resolve("gate");
        var hook =
                "lxc.hook.pre-start = sh -c 'touch %s; while test -e %1$s; do sleep 0.1; done; false'"
                        .formatted(gate);
        cluster.incus("config", "set", "c1", "raw.lxc=" + hook);
        try {
            cluster.incus(
                    "query",
                    "-X",
                    "PUT",
                    "-d",
                    "{\"action\":\"start\"}",
                    "/1.0/instances/c1/state");
            await().atMost(TIMEOUT).until(() -> Files.exists(gate));
            assertThat(limit(cluster)).isGreaterThan(SIZE);
            cluster.killDaemon("m1");
        } finally {
            Files.deleteIfExists(gate);
        }
    }

    private static long limit(PileusCluster cluster) {
        var disk = containers(cluster).resolve("c1").toString();
        var table = Command.of("btrfs", "qgroup", "show", "-rf", "--raw", "--sync", disk).output();
        return Long.parseLong(table.lines().toList().getLast().split(" +", -1)[3]);
    }

    private static Path containers(PileusCluster cluster) {
        return cluster.member("m1").stateDir().resolve("storage-pools/fast/containers");
    }
}
