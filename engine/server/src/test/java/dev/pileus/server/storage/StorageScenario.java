package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.base.DirectoryMounts;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The life of a pool, an instance and a custom volume on three members, driven by the stock
/// client. Each storage driver has a subclass.
@RealPileus
abstract class StorageScenario {
    static final String POOL = "tested";

    /// The size of the root disk and of the volume.
    private static final int QUOTA_MIB = 128;

    private static final Duration RELEASED_WITHIN = Duration.ofMinutes(2);

    private PileusCluster cluster;

    abstract String driver();

    /// Returns what the driver promises; the steps that need more are left out.
    abstract Set<PoolFeature> features();

    /// Returns additional environment variables of the daemons.
    Map<String, String> environment() {
        return Map.of();
    }

    /// Starts what the driver needs besides the cluster. The result is closed before the cluster.
    AutoCloseable prepare(PileusCluster started) {
        return () -> {};
    }

    /// Returns the `KEY=VALUE` words for one member, which needs room for 1 GiB.
    List<String> memberKeys(PeerMember member) {
        return List.of();
    }

    List<String> globalKeys() {
        return List.of();
    }

    /// Checks more while `c1` and the volume `v1` exist, on m2. Their files `/root/note` and
    /// `/data/note` say `exported`.
    void whileInUse(PileusCluster running) throws IOException {}

    /// Checks that the deleted pool has left nothing besides mounts, loop devices and files of the
    /// state directories, which are checked anyway.
    void assertNothingLeft(PileusCluster running) throws IOException {}

    @BeforeEach
    final void startCluster() {
        cluster =
                PileusCluster.start(
                        ClusterOptions.size(3).inNamespaces().environment(environment()));
    }

    @AfterEach
    final void closeCluster() {
        cluster.close();
    }

    @Test
    @RealContainers
    final void keepsDataThroughAllOperationsAndLeavesNothing() throws Exception {
        try (var _ = prepare(cluster)) {
            var mounts = new DirectoryMounts(cluster.root());
            var loopDevices = mounts.loopDevices();
            createPool();
            launch();
            var folders = has(PoolFeature.INSTANCES) ? List.of("/root", "/data") : List.of("/data");
            folders.forEach(this::fillToQuota);
            snapshotAndRestore(folders);
            move(folders);
            exportAndImport(folders);
            keepUnknownVolumes(folders);
            whileInUse(cluster);
            delete();

            await().atMost(RELEASED_WITHIN)
                    .untilAsserted(() -> {
                        assertThat(mounts.mountPoints())
                                .noneMatch(point -> point.contains("/" + POOL));
                        assertThat(mounts.loopDevices()).isSubsetOf(loopDevices);
                    });
            for (var member : cluster.members()) {
                assertThat(member.stateDir().resolve("storage-pools/" + POOL)).doesNotExist();
                assertThat(member.stateDir().resolve("disks/" + POOL + ".img")).doesNotExist();
            }
            assertNothingLeft(cluster);
        }
    }

    private void createPool() {
        for (var member : cluster.members()) {
            incus(
                    memberKeys(member),
                    "storage",
                    "create",
                    POOL,
                    driver(),
                    "--target",
                    member.name());
        }
        assertThat(cluster.incus("storage", "show", POOL)).contains("status: Pending");
        incus(globalKeys(), "storage", "create", POOL, driver());
        assertThat(cluster.incus("storage", "show", POOL)).contains("status: Created");
    }

    private void launch() {
        var size = "size=" + QUOTA_MIB + "MiB";
        var root = has(PoolFeature.INSTANCES) ? List.of("-s", POOL) : List.<String>of();
        var quota =
                has(PoolFeature.INSTANCES) && has(PoolFeature.QUOTAS)
                        ? List.of("-d", "root," + size)
                        : List.<String>of();
        cluster.launch(
                "c1", "m1", Stream.concat(root.stream(), quota.stream()).toArray(String[]::new));
        incus(
                has(PoolFeature.QUOTAS) ? List.of(size) : List.of(),
                "storage",
                "volume",
                "create",
                POOL,
                "v1",
                "--target",
                "m1");
        attach("c1", "v1");
    }

    private void attach(String instance, String volume) {
        cluster.incus(
                "config",
                "device",
                "add",
                instance,
                "data",
                "disk",
                "pool=" + POOL,
                "source=" + volume,
                "path=/data");
    }

    /// Writes more than the quota allows, which must fail where there are quotas.
    private void fillToQuota(String folder) {
        if (!has(PoolFeature.QUOTAS)) {
            return;
        }
        // a file server may notice a quota some megabytes late
        var fill =
                "dd if=/dev/urandom of=%s/big bs=1M count=%d conv=fsync"
                        .formatted(folder, 2 * QUOTA_MIB);
        assertThatThrownBy(() -> shell("c1", fill))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageFindingMatch("(?i)quota exceeded|no space left");
        assertThat(Long.parseLong(shell("c1", "stat -c %s " + folder + "/big")) >> 20)
                .isGreaterThan(QUOTA_MIB / 2);
        shell("c1", "rm %1$s/big; sync -f %1$s".formatted(folder));
        // file systems free the space in the background
        await().atMost(RELEASED_WITHIN)
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .untilAsserted(() ->
                        shell(
                                "c1",
                                "dd if=/dev/urandom of=%s/small bs=1M count=2 conv=fsync"
                                        .formatted(folder)));
    }

    private void snapshotAndRestore(List<String> folders) {
        folders.forEach(folder -> write(folder, "old"));
        cluster.incus("storage", "volume", "snapshot", "create", POOL, "v1", "s1");
        // a restore of this snapshot detaches the volume, which can then be restored too
        cluster.incus("config", "device", "remove", "c1", "data");
        cluster.incus("snapshot", "create", "c1", "s1");
        attach("c1", "v1");
        folders.forEach(folder -> write(folder, "new"));

        cluster.incus("stop", "c1");
        restore("c1", "v1");
        cluster.incus("start", "c1");

        assertNotes("c1", folders, "old");
        folders.forEach(folder -> write(folder, "moved"));
    }

    private void restore(String instance, String volume) {
        cluster.incus("snapshot", "restore", instance, "s1");
        cluster.incus("storage", "volume", "snapshot", "restore", POOL, volume, "s1");
        attach(instance, volume);
    }

    private void move(List<String> folders) {
        cluster.incus("stop", "c1");
        if (has(PoolFeature.SHARED)) {
            cluster.incus("move", "c1", "--target", "m2");
        } else {
            cluster.incus("config", "device", "remove", "c1", "data");
            cluster.incus("move", "c1", "--target", "m2");
            cluster.incus(
                    "storage",
                    "volume",
                    "move",
                    POOL + "/v1",
                    POOL + "/v1",
                    "--target",
                    "m1",
                    "--destination-target",
                    "m2");
            attach("c1", "v1");
        }
        cluster.incus("start", "c1");
        assertThat(cluster.incus("list", "c1", "-f", "csv", "-c", "L")).isEqualTo("m2");
        assertNotes("c1", folders, "moved");

        cluster.incus("stop", "c1");
        restore("c1", "v1");
        cluster.incus("start", "c1");
        assertNotes("c1", folders, "old");
        folders.forEach(this::fillToQuota);
    }

    /// Imports both as `c2` and `v2` on m3, and deletes them again.
    private void exportAndImport(List<String> folders) {
        folders.forEach(folder -> write(folder, "exported"));
        var instance = cluster.root().resolve("c1.tar.gz").toString();
        var volume = cluster.root().resolve("v1.tar.gz").toString();
        cluster.incus("storage", "volume", "export", POOL, "v1", volume, "-q");
        cluster.incus("config", "device", "remove", "c1", "data");
        cluster.incus("export", "c1", instance, "-q");
        attach("c1", "v1");

        cluster.clientAt("m3", "import", instance, "c2", "-q");
        cluster.incus("storage", "volume", "import", POOL, volume, "v2", "--target", "m3", "-q");

        attach("c2", "v2");
        cluster.incus("start", "c2");
        assertNotes("c2", folders, "exported");
        cluster.incus("stop", "c2");
        restore("c2", "v2");
        cluster.incus("start", "c2");
        assertNotes("c2", folders, "old");
        cluster.incus("delete", "--force", "c2");
        cluster.incus("storage", "volume", "delete", POOL, "v2");
    }

    /// Hides `c1` and `v1` from the database by renaming their rows, and tries to take their names.
    private void keepUnknownVolumes(List<String> folders) {
        cluster.incus("stop", "c1");
        sql("UPDATE instances SET name = 'hidden'");
        sql("UPDATE storage_volumes SET name = 'hidden'");

        cluster.incus("storage", "volume", "create", POOL, "v2", "--target", "m2");
        assertOccupied("storage", "volume", "create", POOL, "v1", "--target", "m2");
        assertOccupied(
                "storage",
                "volume",
                "copy",
                POOL + "/v2",
                POOL + "/v1",
                "--target",
                "m2",
                "--destination-target",
                "m2");
        assertOccupied("storage", "volume", "rename", POOL, "v2", "v1");
        cluster.incus("storage", "volume", "delete", POOL, "v2");
        if (has(PoolFeature.INSTANCES)) {
            refuseInstancesNamedC1();
        }

        sql("UPDATE instances SET name = 'c1'");
        sql("UPDATE storage_volumes SET name = 'v1'");
        cluster.incus("start", "c1");
        assertNotes("c1", folders, "exported");
    }

    private void refuseInstancesNamedC1() {
        cluster.incus("init", PileusCluster.IMAGE, "c2", "-s", POOL, "--target", "m1");
        assertOccupied("init", PileusCluster.IMAGE, "c1", "-s", POOL, "--target", "m2");
        assertOccupied("copy", "c2", "c1", "--target", "m2");
        assertOccupied("move", "c2", "c1", "--target", "m2");
        cluster.incus("delete", "c2");
    }

    private void assertOccupied(String... words) {
        assertThatThrownBy(() -> cluster.incus(words)).hasMessageContaining("already holds");
    }

    private void sql(String statement) {
        cluster.incus("admin", "sql", "global", statement);
    }

    private void delete() {
        assertThatThrownBy(() -> cluster.incus("storage", "delete", POOL))
                .hasMessageContaining("in use");
        cluster.incus("delete", "--force", "c1");
        cluster.incus("storage", "volume", "delete", POOL, "v1");
        cluster.incus("storage", "delete", POOL);
    }

    private void write(String folder, String text) {
        shell("c1", "echo %s > %2$s/note; sync %2$s/note".formatted(text, folder));
    }

    private void assertNotes(String instance, List<String> folders, String text) {
        folders.forEach(folder ->
                assertThat(shell(instance, "cat " + folder + "/note")).as(folder).isEqualTo(text));
    }

    private String shell(String instance, String script) {
        return cluster.incus("exec", instance, "--", "sh", "-ec", script);
    }

    private void incus(List<String> keys, String... words) {
        cluster.incus(Stream.concat(Stream.of(words), keys.stream()).toArray(String[]::new));
    }

    private boolean has(PoolFeature feature) {
        return features().contains(feature);
    }
}
