package dev.pileus.domain.volumes;

import static dev.pileus.domain.Refusals.assertRefused;
import static dev.pileus.domain.volumes.VolumeCluster.empty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeRelocationTest {
    @TempDir Path folder;
    private VolumeCluster cluster;
    private VolumeCluster.One m1;

    @BeforeEach
    void start() {
        cluster = new VolumeCluster(folder, "m1");
        m1 = cluster.one("m1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void movesToOtherPoolsAndNames() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
        volume = m1.volumes.rename(m1.volumes.find("p1", "default", "v", ""), "w");
        var operation =
                m1.end(m1.relocation.move("default", volume, new VolumePost("x", "p2", "", false)));

        assertThat(operation.err()).isEmpty();
        assertThat(m1.volumes.list("p1", "default", "")).isEmpty();
        var moved = m1.volumes.find("p2", "default", "x", "");
        assertThat(m1.path(moved).resolve("f")).hasContent("one");
        assertThat(m1.snapshot(moved, "s").resolve("f")).hasContent("one");
        assertThat(m1.path(volume)).doesNotExist();
        assertThat(m1.snapshot(volume, "s").getParent()).doesNotExist();
    }

    @Test
    void aMoveTakesItsPlaceAtOnce() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        var wanted = new VolumePost("x", "p2", "", false);
        var first = m1.relocation.move("default", volume, wanted);
        assertThatThrownBy(() -> m1.relocation.move("default", volume, wanted))
                .isInstanceOf(ApiException.class);
        assertRefused(
                409,
                "Volume by that name already exists",
                () -> m1.creation.create("p2", "default", empty("x")));
        assertThat(m1.end(first).err()).isEmpty();
        var moved = m1.volumes.find("p2", "default", "x", "");
        assertThat(m1.path(moved).resolve("f")).hasContent("one");
    }

    @Test
    void aMoveThatIsOvertakenLeavesTheVolumeAsItWas() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        cluster.whileCopying =
                () -> {
                    // no instance can write what would be lost
                    assertThat(m1.path(volume)).doesNotExist();
                    cluster.attach();
                };
        var wanted = new VolumePost("x", "p2", "", false);
        assertThat(m1.end(m1.relocation.move("default", volume, wanted)).err())
                .isEqualTo(
                        "The storage volume is still in use: detach it first, also from stopped instances and profiles");
        assertThat(m1.path(volume).resolve("f")).hasContent("one");
        assertThat(m1.volumes.list("p2", "default", "")).isEmpty();
        assertThat(m1.path("p2", "default", "x")).doesNotExist();
    }

    @Test
    void volumesStayInThePoolsOfTheirProject() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'restricted', 'true'), (1, 'restricted.storage-pools.access', 'p1')");
        assertRefused(
                403,
                "Project \"default\" does not allow the storage pool \"p2\"",
                () -> m1.relocation.move("default", volume, new VolumePost("x", "p2", "", false)));
    }

    @Test
    void volumesStayInThePoolsOfTheProjectTheyMoveTo() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.run("INSERT INTO projects (id, name) VALUES (2, 'web')");
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (2, 'restricted', 'true'), (2, 'restricted.storage-pools.access', 'p2')");
        assertRefused(
                403,
                "Project \"web\" does not allow the storage pool \"p1\"",
                () -> m1.relocation.move("default", volume, new VolumePost("x", "", "web", false)));
    }

    @Test
    void nobodyMovesVolumesIntoProjectsOfOthers() {
        cluster.run("INSERT INTO projects (id, name) VALUES (2, 'web'), (3, 'shop')");
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (3, 'features.storage.volumes', 'true')");
        var volume = m1.creation.create("p1", "shop", empty("v"));
        var guest =
                new Caller(
                        "guest", "tls", "127.0.0.1", new Trust.Restricted(Set.of("web", "shop")));
        // the volumes of "web" are those of "default"
        assertRefused(
                403,
                "not authorized",
                () ->
                        guest.call(() ->
                                m1.relocation.move(
                                        "shop", volume, new VolumePost("v", "", "web", false))));
    }

    @Test
    void recoveryLeavesWhatIsOnItsWay() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        cluster.whileCopying =
                () -> {
                    m1.clock.turn(Duration.ofHours(1));
                    recoverInAnotherThread();
                };
        var wanted = new VolumePost("x", "p2", "", false);
        assertThat(m1.end(m1.relocation.move("default", volume, wanted)).err()).isEmpty();
        var moved = m1.volumes.find("p2", "default", "x", "");
        assertThat(m1.path(moved).resolve("f")).hasContent("one");
    }

    private void recoverInAnotherThread() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(
                            threads.submit(() -> {
                                m1.recovery.run();
                                return "done";
                            }))
                    .succeedsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void aPlaceIsFreeAgainWhenItsMoveWasCutShort() throws InterruptedException {
        cluster.run(
                "INSERT INTO storage_volumes (storage_pool_id, node_id, project_id, name, creation_date, whole) VALUES (1, 1, 1, 'v', '2026-11-20T16:00:00Z', 0)");
        m1.recovery.run();
        assertRefused(
                409,
                "Volume by that name already exists",
                () -> m1.creation.create("p1", "default", empty("v")));
        m1.clock.turn(Duration.ofMinutes(3));
        m1.recovery.run();
        assertThat(m1.path(m1.creation.create("p1", "default", empty("v")))).isDirectory();
    }

    @Test
    void aRestoreThatWasCutShortBelongsToItsVolumeWhateverItsName() throws Exception {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "restored");
        Files.move(m1.path(volume), m1.places.restored(volume).path());
        m1.volumes.rename(volume, "w");
        var other = m1.creation.create("p1", "default", empty("v"));
        m1.write(other, "another");
        m1.recovery.run();
        assertThat(m1.path("p1", "default", "w").resolve("f")).hasContent("restored");
        assertThat(m1.path(other).resolve("f")).hasContent("another");
    }

    @Test
    void whatIsLeftOfDeletedVolumesGoesToo() throws Exception {
        var left = m1.path("p2", "default", "v").resolveSibling(".discarded.99");
        Files.createDirectories(left);
        m1.recovery.run();
        assertThat(left.getParent()).isEmptyDirectory();
    }
}
