package dev.pileus.server.storage;

import static dev.pileus.testkit.RealCluster.IMAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Starts a daemon with a copy of its database that is older than its disks.
@RealPileus
@RealContainers
class OlderDatabaseIT {
    @Test
    void keepsAndReportsWhatWasCreatedSince() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            var pool = Files.createDirectory(cluster.root().resolve("pool"));
            cluster.incus("storage", "create", "p", "dir", "source=" + pool, "--target", "m1");
            cluster.incus("storage", "create", "p", "dir");
            cluster.incus("init", IMAGE, "old", "-s", "p");
            whileStopped(cluster, "cp -a database older");
            cluster.incus("storage", "volume", "create", "p", "data");
            cluster.incus("init", IMAGE, "c", "-s", "p");
            cluster.incus("snapshot", "create", "old", "s");
            cluster.incus("publish", "c", "--alias", "published");
            var folders =
                    Stream.of("custom/default_data", "containers/c", "containers-snapshots/old/s")
                            .map(pool::resolve)
                            .toList();
            for (var folder : folders) {
                Files.writeString(folder.resolve("f"), "precious");
            }

            whileStopped(cluster, "mv database newer; mv older database");

            assertThatThrownBy(() -> cluster.incus("storage", "volume", "create", "p", "data"))
                    .hasMessageContaining("already holds " + folders.get(0));
            assertThatThrownBy(() -> cluster.incus("init", IMAGE, "c", "-s", "p"))
                    .hasMessageContaining("already holds " + folders.get(1));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(cluster.incus("query", "/1.0/warnings?recursion=1"))
                                    .contains(folders.stream().map(Path::toString).toList())
                                    .contains("The image store holds"));

            whileStopped(cluster, "mv database older; mv newer database");

            assertThat(folders)
                    .allSatisfy(folder -> assertThat(folder.resolve("f")).hasContent("precious"));
            cluster.incus("init", "published", "again", "-s", "p");
        }
    }

    @Test
    void keepsUnknownSnapshotsThroughADeletionAndAMove(
            @OwnCluster({"m1", "m2"}) PileusCluster cluster) throws IOException {
        var pool = cluster.member("m1").stateDir().resolve("storage-pools/default");
        cluster.incus("init", IMAGE, "c", "--target", "m1");
        cluster.incus("storage", "volume", "create", "default", "v", "--target", "m1");
        Files.writeString(pool.resolve("containers/c/rootfs/f"), "precious");
        Files.writeString(pool.resolve("custom/default_v/f"), "precious");
        for (var name : List.of("listed", "unknown")) {
            cluster.incus("snapshot", "create", "c", name);
            cluster.incus("storage", "volume", "snapshot", "create", "default", "v", name);
        }
        for (var table : List.of("instances_snapshots", "storage_volumes_snapshots")) {
            cluster.incus(
                    "admin", "sql", "global", "DELETE FROM " + table + " WHERE name = 'unknown'");
        }

        cluster.incus("delete", "c");
        cluster.incus(
                "storage volume move default/v default/v --target m1 --destination-target m2"
                        .split(" "));

        var ofInstance = pool.resolve("containers-snapshots/.kept.1.c");
        var ofVolume = pool.resolve("custom-snapshots/.kept.1.default_v");
        assertThat(ofInstance.resolve("unknown/rootfs/f")).hasContent("precious");
        assertThat(ofVolume.resolve("unknown/f")).hasContent("precious");
        assertThat(List.of(ofInstance, ofVolume))
                .allSatisfy(kept -> assertThat(kept.toFile().list()).containsExactly("unknown"));
        cluster.incus("init", IMAGE, "c", "--target", "m1");
    }

    /// Runs a script in the state directory between a stop and a start of the daemon.
    private static void whileStopped(PileusCluster cluster, String script) {
        cluster.stopDaemon("m1");
        Command.of("sh", "-ec", "cd \"$0\"; " + script, cluster.member("m1").stateDir().toString())
                .output();
        cluster.startDaemon("m1");
        cluster.awaitOnline();
    }
}
