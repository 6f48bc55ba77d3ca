package dev.pileus.domain.volumes;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.StorageVolume;
import dev.pileus.database.WriteOutcome;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.instances.SharedPoolMember;
import dev.pileus.domain.members.RemovalService;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedPoolsTest {
    private static final VolumeName DATA = VolumeName.custom("default", "data");

    private SharedPoolCluster cluster;
    private SharedPoolMember m1;
    private SharedPoolMember m2;
    private SharedPoolMember m3;

    @BeforeEach
    void form(@TempDir Path folder) {
        cluster = new SharedPoolCluster(folder);
        m1 = cluster.on("m1");
        m2 = cluster.on("m2");
        m3 = cluster.on("m3");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void evacuationAndRestoreCopyNothing() {
        m1.createVolume("rbd", "data");
        m3.launch("c1", "rbd", "rbd/data");

        assertThat(m3.become("evacuate")).isEmpty();
        assertThat(cluster.running("c1"))
                .containsExactly("m1")
                .isEqualTo(cluster.rbd.writers(DATA))
                .isEqualTo(cluster.rbd.writers(VolumeName.container("c1")));

        assertThat(m3.become("restore")).isEmpty();
        assertThat(cluster.running("c1"))
                .containsExactly("m3")
                .isEqualTo(cluster.rbd.writers(DATA));
    }

    @Test
    void evacuationStopsInstancesThatRunOnOneBlockVolume() {
        m3.createVolume("rbd", "data");
        m3.launch("c1", "rbd", "rbd/data");
        m3.launch("c2", "rbd", "rbd/data");

        assertThat(m3.become("evacuate")).isEmpty();

        assertThat(cluster.instance("c1").location()).isEqualTo("m3");
        assertThat(cluster.running("c2")).isEmpty();
    }

    @Test
    void refusesRootDisksOnAFileSystemPool() {
        assertThatThrownBy(() -> m1.create("c1", "fs"))
                .hasMessageContaining("holds only custom volumes");
    }

    @Test
    void noInstanceOverwritesTheDiskOfOneThatTheClusterHasForgotten() {
        m3.create("c1", "rbd");
        m1.create("c2", "rbd");
        cluster.run("DELETE FROM instances WHERE name = 'c1'");

        assertThatThrownBy(() -> m1.create("c1", "rbd"))
                .hasMessageContaining("belongs to no instance");
        assertThat(m1.rename("c2", "c1")).contains("belongs to no instance");

        assertThat(m1.pools.volume("rbd", VolumeName.container("c1")).exists()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "rbd", "fs"})
    void finishesAnInterruptedRestoreBeforeAnInstanceWrites(String pool) throws Exception {
        var files = interruptRestore(m1.createVolume(pool, "data"));

        m1.launch("c1", "local", pool + "/data");
        assertThat(files.path().resolve("f")).hasContent("restored");
        Files.writeString(files.path().resolve("f"), "newer");
        m1.volumeRecovery.run();

        assertThat(files.path().resolve("f")).hasContent("newer");
    }

    @Test
    void mountsNoFileSystemVolumeThatAnotherMemberIsRestoring() throws Exception {
        interruptRestore(m1.createVolume("fs", "data"));
        m2.create("c1", "local", "fs/data");

        assertThat(m2.change("c1", "start")).contains("\"m1\" has yet to finish restoring");

        m1.volumeRecovery.run();
        assertThat(m2.change("c1", "start")).isEmpty();
    }

    /// Leaves the staged files of a restore on m1, as a daemon exit does, and returns the volume.
    private PoolVolume interruptRestore(StoredVolume volume) throws IOException {
        var files = m1.pools.volume(volume.pool(), DATA);
        var staged = files.temporary(VolumeName.Purpose.RESTORED, volume.id());
        staged.create(VolumeSettings.DEFAULT);
        Files.writeString(staged.mount().resolve("f"), "restored");
        staged.unmount();
        return files;
    }

    @Test
    void aVolumeHasOneNameAndNoLocation() {
        var volume = m1.createVolume("rbd", "data");

        assertRefused(
                409, "Volume by that name already exists", () -> m2.createVolume("rbd", "data"));
        var other = m2.createVolume("rbd", "other");
        assertRefused(
                409, "Volume by that name already exists", () -> m2.volumes.rename(other, "data"));
        assertThat(m3.volumes.list("rbd", "default", "m3"))
                .extracting(StorageVolume::location)
                .containsExactly("", "");
        assertThat(m3.volumes.find("rbd", "default", "data", "m2").id()).isEqualTo(volume.id());
        assertThat(m3.volumes.url(volume)).doesNotContain("target");
    }

    @Test
    void twoMembersCannotTakeANameAtOnce() {
        var second = m2.createVolume("rbd", "other");
        var decided = VolumesRepository.move(second, second.at("rbd", "default", "data"));
        m1.createVolume("rbd", "data");

        assertThat(cluster.database.write(decided)).isInstanceOf(WriteOutcome.Overtaken.class);
    }

    @Test
    void aBlockVolumeServesOneMemberAtATime() throws InterruptedException {
        m1.createVolume("rbd", "data");
        m2.launch("c2", "local", "rbd/data");
        m3.create("c3", "local", "rbd/data");

        m2.custody.releaseUnused();
        assertThat(m3.change("c3", "start")).contains("in use on member \"m2\" by instance \"c2\"");
        assertThat(cluster.rbd.writers(DATA)).containsExactly("m2");

        m2.change("c2", "stop");
        assertThat(m3.change("c3", "start")).isEmpty();
        assertThat(cluster.rbd.writers(DATA)).containsExactly("m3");

        m3.crash("c3");
        m3.custody.releaseUnused();
        assertThat(cluster.rbd.writers(DATA)).isEmpty();
    }

    @Test
    void keepsAVolumeForAnInstanceThatIsStarting() {
        m2.createVolume("rbd", "data");
        m2.create("c2", "local", "rbd/data");
        m3.create("c3", "local", "rbd/data");
        var errors = new ArrayList<String>();
        m2.whileStarting(() -> errors.add(m3.change("c3", "start")));

        assertThat(m2.change("c2", "start")).isEmpty();

        assertThat(errors).singleElement().asString().contains("in use on member");
    }

    @Test
    void aFileSystemVolumeServesAllMembersAndIsUsedByAll() {
        m1.createVolume("fs", "data");
        m2.launch("c2", "local", "fs/data");
        m3.launch("c3", "local", "fs/data");
        var volume = m1.volumes.find("fs", "default", "data", "");

        assertThat(cluster.fs.writers(DATA)).containsExactly("m2", "m3");
        assertThat(m1.volumes.show(volume).usedBy()).hasSize(2);
        assertRefused(
                400,
                "The storage volume is still in use: detach it first, also from stopped instances and profiles",
                () -> m1.volumes.delete(volume));
    }

    @Test
    void managesAVolumeWhileItsHolderIsDown() throws InterruptedException {
        m3.createVolume("rbd", "data");
        m3.pools.volume("rbd", DATA).mount();
        var outdated = data();
        cluster.cutOff("m3");

        var taken = m1.custody.reachable(outdated);

        assertThat(m1.volumes.isHere(taken)).isTrue();
        assertThat(cluster.rbd.writers(DATA)).isEmpty();
        cluster.reconnect();
        assertThatThrownBy(() -> m3.volumes.delete(outdated))
                .hasMessageContaining("has just taken over");
        m1.volumes.delete(m1.volumes.rename(taken, "renamed"));
        m3.cleanup.run();
        assertThat(m3.pools.volume("rbd", DATA).isMounted()).isFalse();
    }

    @Test
    void leavesAVolumeToAnInstanceThatMayStillRun() {
        m3.createVolume("rbd", "data");
        m3.launch("c3", "local", "rbd/data");
        m1.create("c1", "local", "rbd/data");
        cluster.cutOff("m3");
        cluster.pass(Duration.ofHours(1));

        m1.upkeep.run();

        assertThat(m1.change("c1", "start")).contains("\"c3\" may still use");
        assertThat(cluster.rbd.writers(DATA)).containsExactly("m3");
    }

    @Test
    void aRemovedMemberLeavesItsVolumesAndIsFenced() {
        m3.createVolume("rbd", "data");
        m3.pools.volume("rbd", DATA).mount();

        new RemovalService(cluster.database, List.of(new VolumeMemberHooks())).remove("m3", false);
        m1.upkeep.run();

        assertThat(cluster.rbd.writers(DATA)).isEmpty();
        assertThat(cluster.database.<List<StaleMount>>read(StaleMount::all)).isEmpty();
        m2.launch("c2", "local", "rbd/data");
    }

    @Test
    void recoveryLeavesTheWorkOfOtherMembersAlone() throws InterruptedException {
        m3.createVolume("rbd", "data");
        m3.create("c3", "rbd");
        var ofVolume = temporary(VolumeName.Kind.CUSTOM, data().id());
        var ofInstance = temporary(VolumeName.Kind.CONTAINER, cluster.instance("c3").id());

        for (int pass = 0; pass < 2; pass++) {
            m1.volumeRecovery.run();
            m1.supervisor.tidy();
            m1.staleCopies.deleteStale();
            m1.upkeep.run();
            cluster.pass(Duration.ofHours(1));
        }
        assertThat(List.of(ofVolume, ofInstance)).allMatch(PoolVolume::exists);

        cluster.cutOff("m3");
        cluster.pass(Duration.ofHours(1));
        m1.upkeep.run();
        m1.heal();
        m1.volumeRecovery.run();
        m1.supervisor.tidy();
        assertThat(List.of(ofVolume, ofInstance)).noneMatch(PoolVolume::exists);
    }

    @Test
    void deletesOrphansAfterAGracePeriod() {
        var orphans =
                List.of(
                        temporary(VolumeName.Kind.CUSTOM, 77),
                        temporary(VolumeName.Kind.CONTAINER, 77));

        m1.upkeep.run();
        assertThat(orphans).allMatch(PoolVolume::exists);
        cluster.pass(Duration.ofMinutes(11));
        m1.upkeep.run();

        assertThat(orphans).noneMatch(PoolVolume::exists);
    }

    @Test
    void saysWhyAnUnprivilegedContainerCannotUseAVolume() {
        cluster.fs.idmapObstacle = Optional.of("Ceph is too old");
        m1.createVolume("fs", "data");
        m1.create("c1", "local", "fs/data");

        assertThat(m1.change("c1", "start"))
                .contains("security.privileged=true", "Ceph is too old");
    }

    private StoredVolume data() {
        return m1.volumes.find("rbd", "default", "data", "");
    }

    /// Creates a temporary volume that `m3` is filling.
    private PoolVolume temporary(VolumeName.Kind kind, long row) {
        var volume =
                m3.pools.volume("rbd", new VolumeName(kind, VolumeName.Purpose.INCOMING.of(row)));
        volume.create(VolumeSettings.DEFAULT);
        volume.mount();
        return volume;
    }
}
