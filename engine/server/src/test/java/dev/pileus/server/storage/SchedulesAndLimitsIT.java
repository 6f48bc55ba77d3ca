package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Scheduled snapshots and a project's `limits.disk` on one member with a btrfs pool, driven by the
/// stock client.
@RealPileus
@RealBtrfs
@RealContainers
class SchedulesAndLimitsIT {
    private static PileusCluster cluster;

    @BeforeAll
    static void start() {
        cluster = PileusCluster.start(ClusterOptions.size(1));
        incus("storage create fast btrfs size=1GiB");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void takesScheduledSnapshotsWithTheirPatternAndExpiry() {
        var keys = "snapshots.pattern=auto%d snapshots.expiry=2H";
        var everyMinute = "snapshots.schedule=* * * * *";
        cluster.launch("c1", "m1", "-s", "fast");
        incus("config set c1 " + keys);
        incus("storage volume create fast v1 " + keys);

        cluster.incus("config", "set", "c1", everyMinute);
        cluster.incus("storage", "volume", "set", "fast", "v1", everyMinute);

        assertFirstSnapshot("/1.0/instances/c1");
        assertFirstSnapshot("/1.0/storage-pools/fast/volumes/custom/v1");
    }

    private static void assertFirstSnapshot(String url) {
        var snapshot =
                await().atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> query(url + "/snapshots?recursion=1"), all -> !all.isEmpty())
                        .get(0);

        assertThat(snapshot.path("name").asString()).endsWith("auto0");
        assertThat(Duration.between(time(snapshot, "created_at"), time(snapshot, "expires_at")))
                .isCloseTo(Duration.ofHours(2), Duration.ofMinutes(10));
    }

    @Test
    void keepsTheSizesOfAProjectWithinItsLimit() {
        incus("project create blue -c features.images=false -c limits.disk=300MiB");
        assertThatThrownBy(() -> incus("init busybox a -s fast --project blue"))
                .hasMessageContaining("has no \"size\"");
        incus("init busybox a -s fast -d root,size=128MiB --project blue");
        incus("storage volume create fast v size=100MiB --project blue");

        assertOverTheLimit("storage volume create fast w size=100MiB --project blue");
        assertOverTheLimit("storage volume set fast v size=200MiB --project blue");
        assertOverTheLimit("config device set a root size=256MiB --project blue");
        assertOverTheLimit("copy a b --project blue");
        assertOverTheLimit("project set blue limits.disk=200MiB");

        incus("storage volume set fast v size=172MiB --project blue");
        assertThat(
                        query("/1.0/storage-pools/fast/volumes/custom/v/state?project=blue")
                                .at("/usage/total")
                                .asLong())
                .isEqualTo(172L << 20);
    }

    @Test
    void aLimitKeepsNewDisksOffAPoolWithoutQuotas(@TempDir Path folder) {
        var archive = folder.resolve("old.tar.gz");
        incus("project create red -c features.images=false");
        incus("init busybox old -s default -d root,size=64MiB --project red");
        incus("init busybox sized -s fast -d root,size=64MiB --project red");
        incus("init busybox outside -s default -d root,size=64MiB");
        incus("export old " + archive + " -q --project red");
        incus("project set red limits.disk=1GiB");

        for (var command :
                List.of(
                        "init busybox a -s default -d root,size=64MiB --project red",
                        "storage volume create default v size=64MiB --project red",
                        "copy old a --project red",
                        "import " + archive + " a -q --project red",
                        "move sized -s default --project red",
                        "move outside --target-project red")) {
            assertThatThrownBy(() -> incus(command))
                    .as(command)
                    .hasMessageContaining("cannot enforce \"limits.disk\" of project \"red\"");
        }

        incus("config device set old root size=128MiB --project red");
        incus("snapshot create old s --project red");
        incus("snapshot restore old s --project red");
        incus("rename old renamed --project red");
        incus("move renamed -s fast --project red");
        incus("import " + archive + " a -q -s fast --project red");
        assertThat(incus("list -f csv -c nb --project red").lines())
                .containsExactly("a,fast", "renamed,fast", "sized,fast");
    }

    private static void assertOverTheLimit(String command) {
        assertThatThrownBy(() -> incus(command))
                .as(command)
                .hasMessageContaining("Reached maximum");
    }

    private static OffsetDateTime time(JsonNode snapshot, String field) {
        return OffsetDateTime.parse(snapshot.path(field).asString());
    }

    private static JsonNode query(String url) {
        return Json.mapper().readTree(cluster.incus("query", url));
    }

    private static String incus(String command) {
        return cluster.incus(command.split(" "));
    }
}
