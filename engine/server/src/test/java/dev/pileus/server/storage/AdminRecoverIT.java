package dev.pileus.server.storage;

import static dev.pileus.testkit.RealCluster.IMAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealPreviousRelease;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Erases a daemon's state directory, and brings its pools back with `incus admin recover`.
@RealPileus
@RealContainers
@StockClients
class AdminRecoverIT {
    private static final String INCUS_6 = "incus";

    @Test
    @RealBtrfs
    void replacesAMemberAndKeepsItsDisks() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2))) {
            var incus7 = cluster.clientProgram().toString();
            var folder = Files.createDirectory(cluster.root().resolve("pool"));
            createPool(cluster, "a", "dir", folder.toString());
            var device = blockDevice(cluster);
            createPool(cluster, "b", "btrfs", device);
            var workloads =
                    List.of(
                            DataWorkload.of(cluster, "on-a").create("a", "m2"),
                            DataWorkload.of(cluster, "on-b").create("b", "m2"));
            var trees = workloads.stream().map(DataWorkload::tree).toList();
            cluster.incus("stop", "--all", "--force");
            var settings =
                    workloads.stream().map(workload -> settings(cluster, workload.name())).toList();
            cluster.incus("init", IMAGE, "stale", "-s", "a", "--target", "m2");

            cluster.killDaemon("m2");
            var uuid = cluster.incus("storage", "get", "b", "source", "--target", "m2");
            assertThat(cluster.incus("query", "/1.0/instances?recursion=1"))
                    .contains("on-a", "volatile.uuid");
            assertThat(cluster.incus("query", "/1.0/storage-pools/b/volumes?recursion=1"))
                    .contains(DataWorkload.QUOTA);
            assertThat(
                            cluster.incus(
                                    "admin",
                                    "sql",
                                    "global",
                                    "SELECT value FROM storage_pools_config JOIN nodes ON nodes.id = node_id WHERE name = 'm2'"))
                    .contains(uuid, device);
            Command.of(
                            "umount",
                            cluster.member("m2").stateDir().resolve("storage-pools/b").toString())
                    .output();
            cluster.startAnew("m2");

            assertThatThrownBy(() ->
                            recover(cluster, "m2", incus7, pool("other", "btrfs", device) + "no\n"))
                    .hasMessageContaining("is used by another storage pool");
            assertThat(cluster.member("m2").stateDir().resolve("storage-pools/other"))
                    .isEmptyDirectory();
            assertThat(
                            recover(
                                    cluster,
                                    "m2",
                                    incus7,
                                    pool("a", "dir", folder.toString())
                                            + pool("b", "btrfs", uuid)
                                            + "no\n"))
                    .contains(
                            "Container \"on-b\" on pool \"b\" in project \"default\" (includes 1 snapshots)");

            cluster.incus("cluster", "remove", "m2", "--force", "--yes");
            cluster.incus("init", IMAGE, "stale", "-s", "a");
            var token = cluster.joinToken("m2");
            cluster.clientAt("m2", "start", "on-a");
            assertThatThrownBy(() -> join(cluster, token, "default", ""))
                    .hasMessageContaining("Stop the instances");
            cluster.clientAt("m2", "stop", "on-a", "--force");
            var stopped = cluster.clientAt("m2", "query", "/1.0/instances?recursion=1");
            assertThatThrownBy(() -> join(cluster, token, "b", "/elsewhere"))
                    .hasMessageContaining("has volumes in a btrfs pool");
            assertThatThrownBy(() -> join(cluster, token, "default", "/nonexistent"))
                    .hasMessageContaining("doesn't exist");
            assertThat(cluster.clientAt("m2", "query", "/1.0/instances?recursion=1"))
                    .isEqualTo(stopped);
            join(cluster, token, "default", "");
            recover(cluster, "m2", INCUS_6, "");

            assertThat(workloads)
                    .map(workload -> settings(cluster, workload.name()))
                    .isEqualTo(settings);
            assertThat(workloads).map(workload -> workload.start().tree()).isEqualTo(trees);
            assertThat(
                            cluster.incus(
                                    "storage",
                                    "volume",
                                    "get",
                                    "b",
                                    workloads.getLast().volume(),
                                    "size"))
                    .isEqualTo((256 << 20) + "B");
            assertThat(
                            cluster.incus(
                                    "storage",
                                    "volume",
                                    "snapshot",
                                    "list",
                                    "a",
                                    workloads.getFirst().volume()))
                    .contains(DataWorkload.SNAPSHOT);
            assertThat(cluster.incus("list", "stale", "-f", "csv", "-c", "L")).isEqualTo("m1");
            assertThat(folder.resolve("containers/stale/rootfs")).isNotEmptyDirectory();
        }
    }

    @Test
    @RealPreviousRelease
    void recordsExistingInstancesAfterAnUpgradeAndFollowsTheirChanges() throws IOException {
        try (var cluster = PileusCluster.startReleaseWithoutRecords(ClusterOptions.size(2))) {
            var folder = Files.createDirectory(cluster.root().resolve("pool"));
            var empty = Files.createDirectory(cluster.root().resolve("empty"));
            createPool(cluster, "a", "dir", folder.toString());
            createPool(cluster, "empty", "dir", empty.toString());
            cluster.incus("init", IMAGE, "old", "-s", "a", "--target", "m2");
            cluster.incus("init", IMAGE, "moved", "-s", "a", "--target", "m1");
            cluster.incus("snapshot", "create", "old", "s");

            cluster.upgrade("m2");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.exists(folder.resolve("containers/old/backup.yaml")));
            cluster.awaitOnline();
            cluster.incus("move", "moved", "--target", "m2");
            cluster.incus("copy", "old", "copy");
            cluster.incus("rename", "copy", "renamed");
            cluster.incus("copy", "old", "renamed", "--refresh");
            cluster.incus("snapshot", "rename", "old", "s", "t");
            cluster.incus("config", "set", "old", "user.note=last");
            var names = List.of("old", "moved", "renamed");
            var settings = names.stream().map(name -> settings(cluster, name)).toList();

            cluster.killDaemon("m1");
            cluster.startAnew("m2");
            recover(
                    cluster,
                    "m2",
                    INCUS_6,
                    pool("a", "dir", folder.toString())
                            + pool("empty", "dir", empty.toString())
                            + "no\n");

            assertThat(names).map(name -> settings(cluster, name)).isEqualTo(settings);
            assertThat(cluster.incus("storage", "get", "empty", "source"))
                    .isEqualTo(empty.toString());
        }
    }

    private static String blockDevice(PileusCluster cluster) {
        var file = cluster.root().resolve("disk.img").toString();
        Command.of("truncate", "--size=1G", file).output();
        return Command.of("losetup", "--find", "--show", file).output();
    }

    /// Creates a pool that has the given source on `m2`.
    private static void createPool(
            PileusCluster cluster, String name, String driver, String source) {
        cluster.incus("storage", "create", name, driver, "--target", "m1");
        cluster.incus("storage", "create", name, driver, "source=" + source, "--target", "m2");
        cluster.incus("storage", "create", name, driver);
    }

    private static String settings(PileusCluster cluster, String instance) {
        return cluster.incus("config", "show", instance)
                + cluster.incus("query", "/1.0/instances/" + instance + "/snapshots?recursion=1");
    }

    /// Returns the answers that name a pool which the server does not know.
    private static String pool(String name, String driver, String source) {
        return String.join("\n", "yes", name, driver, source, "", "");
    }

    private static String recover(
            PileusCluster cluster, String member, String client, String answers) {
        return at(cluster, member, client, "admin", "recover")
                .reading(answers + "yes\nyes\n")
                .output();
    }

    /// Joins `m2`, and names the source of one pool.
    private static void join(PileusCluster cluster, String token, String pool, String source) {
        var key = Map.of("entity", "storage-pool", "name", pool, "key", "source", "value", source);
        var preseed =
                Map.of(
                        "enabled",
                        true,
                        "server_address",
                        cluster.member("m2").hostAndPort(),
                        "cluster_token",
                        token,
                        "member_config",
                        List.of(key));
        at(cluster, "m2", cluster.clientProgram().toString(), "admin", "init", "--preseed")
                .reading(YamlWriter.write(Map.of("cluster", preseed)))
                .output();
    }

    private static Command at(PileusCluster cluster, String member, String... words) {
        return Command.of(words)
                .in(
                        Map.of(
                                "INCUS_DIR",
                                cluster.member(member).stateDir().toString(),
                                "HOME",
                                cluster.root().toString()));
    }
}
