package dev.pileus.domain.evacuation;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.instances.SharedPoolMember;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealingTest {
    private static final VolumeName ROOT = VolumeName.container("c1");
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
    void fencesBeforeItMovesAndStartsOnce() throws InterruptedException {
        m3.launch("c1", "rbd");
        var seen = new ArrayList<String>();
        cluster.rbd.whileFencing =
                () -> seen.add(cluster.instance("c1").location() + " " + cluster.starts("c1"));
        cluster.cutOff("m3");

        assertThat(m2.heal()).isEmpty();
        cluster.cutOff("m3");
        assertThat(m1.heal() + m2.heal()).isEmpty();
        m1.takeovers.resume();

        assertThat(seen).startsWith("m3 1");
        assertThat(cluster.instance("c1").location()).isEqualTo("m1");
        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m1");
        assertThat(cluster.starts("c1")).isEqualTo(2);
        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void movesStoppedInstancesWithoutStartingThem() {
        m3.create("c1", "rbd");
        m3.launch("c2", "rbd", "boot.autostart=false");
        cluster.cutOff("m3");

        assertThat(m1.heal()).isEmpty();

        assertThat(List.of(cluster.instance("c1").location(), cluster.instance("c2").location()))
                .containsExactlyInAnyOrder("m1", "m2");
        assertThat(cluster.starts("c1")).isZero();
        assertThat(cluster.starts("c2")).isOne();
    }

    @Test
    void startsNothingUntilTheFenceSucceeds() {
        m3.launch("c1", "rbd");
        failFences();
        cluster.cutOff("m3");

        assertThat(m1.heal()).contains("Cannot fence member \"m3\": no monitor answers");
        assertThat(cluster.warned()).contains("c1 was not moved", "no monitor answers");
        assertThat(cluster.instance("c1").location()).isEqualTo("m3");
        assertThat(cluster.running("c1")).containsExactly("m3");

        cluster.rbd.whileFencing = () -> {};
        cluster.cutOff("m3");
        assertThat(m2.heal()).isEmpty();
        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m1");
        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void saysWhyInstancesStay() {
        m3.createVolume("local", "near");
        m3.launch("c1", "local");
        m3.launch("c2", "rbd", "local/near", "cluster.evacuate=migrate");
        m3.launch("c3", "rbd", "cluster.evacuate=stop");
        cluster.cutOff("m3");

        assertThat(m1.heal()).isEmpty();

        assertThat(cluster.warned())
                .contains(
                        "c1 has a disk that only",
                        "c2 has a disk that only",
                        "c3 has cluster.evacuate=stop");
        assertThat(cluster.rbd.writers(VolumeName.container("c2"))).containsExactly("m3");
        cluster.reconnect();
        m1.heal();
        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void leavesAnEvacuatedMemberAlone() {
        m3.launch("c1", "rbd");
        new MaintenanceService(cluster.database).evacuated("m3");
        cluster.cutOff("m3");

        assertThat(m1.heal()).isEmpty();

        assertThat(cluster.instance("c1").location()).isEqualTo("m3");
    }

    @Test
    void waitsForAMemberThatCanTakeTheInstance() {
        m3.launch("c1", "rbd");
        assertThat(m1.become("evacuate") + m2.become("evacuate")).isEmpty();
        cluster.cutOff("m3");
        assertThat(m1.heal()).contains("No other member can take it");
        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m3");

        assertThat(m2.become("restore")).isEmpty();
        cluster.cutOff("m3");

        assertThat(m1.heal()).isEmpty();
        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m2");
    }

    @Test
    void anotherLeaderContinuesAfterLeaderAndTargetDied() throws InterruptedException {
        m3.launch("c1", "rbd");
        cluster.rbd.whileFencing = HealingTest::loseQuorum;
        cluster.cutOff("m3");
        assertThat(m1.heal()).isNotEmpty();
        cluster.rbd.whileFencing = () -> {};

        cluster.cutOff("m1", "m3");
        assertThat(m2.heal()).isEmpty();
        m1.takeovers.resume();

        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m2");
        assertThat(cluster.starts("c1")).isEqualTo(2);
    }

    @Test
    void theTargetStartsWhatItMovedBeforeAnInterruption() throws InterruptedException {
        m3.launch("c1", "rbd");
        cluster.rbd.whileFencing =
                () -> {
                    if (cluster.instance("c1").location().equals("m1")) {
                        loseQuorum();
                    }
                };
        cluster.cutOff("m3");
        assertThat(m1.heal()).isNotEmpty();
        assertThat(cluster.starts("c1")).isOne();
        cluster.rbd.whileFencing = () -> {};

        m1.takeovers.resume();
        assertThat(m1.change("c1", "stop")).isEmpty();
        m1.takeovers.resume();

        assertThat(cluster.starts("c1")).isEqualTo(2);
    }

    @Test
    void warnsOfAnInstanceThatDoesNotStart() {
        m3.launch("c1", "rbd");
        m1.whileStarting(() -> {
            throw new ApiException(500, "no init");
        });
        cluster.cutOff("m3");

        m2.heal();

        assertThat(cluster.warned()).contains("where it does not start: no init");
    }

    @Test
    void aReturningMemberKillsItsStaleContainerAndNeverStartsIt() throws InterruptedException {
        m3.launch("c1", "rbd");
        var outdated = cluster.instance("c1");
        cluster.cutOff("m3");
        m1.heal();
        cluster.reconnect();

        m3.cleanup.run();
        m3.supervisor.reconcile();

        assertThat(cluster.running("c1")).containsExactly("m1");
        assertThat(m3.pools.volume("rbd", ROOT).isMounted()).isFalse();
        assertThat(cluster.instance("c1").ownSetting(Instance.LAST_POWER)).isEqualTo("RUNNING");
        assertThat(m3.supervisor.begin()).isEmpty();
        assertThatThrownBy(() -> m3.start(outdated)).hasMessageContaining("has moved");
    }

    @Test
    void restoreBringsInstancesBackOnNewMounts() {
        m3.launch("c1", "rbd");
        cluster.cutOff("m3");
        m1.heal();
        cluster.reconnect();

        assertThat(m3.become("restore")).isEmpty();

        assertThat(cluster.running("c1")).containsExactly("m3");
        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m3");
        assertThat(cluster.starts("c1")).isEqualTo(3);
    }

    @Test
    void aMemberThatReturnsAfterAFailedFenceKeepsItsInstance() throws InterruptedException {
        m3.launch("c1", "rbd");
        failFences();
        cluster.cutOff("m3");
        m1.heal();
        cluster.reconnect();

        m3.cleanup.run();

        // the fence may have had an effect
        assertThat(cluster.starts("c1")).isEqualTo(2);
        cluster.rbd.whileFencing = () -> {};
        cluster.cutOff("m3");
        assertThat(m1.heal()).isEmpty();
        assertThat(cluster.running("c1")).containsExactly("m3");
    }

    @Test
    void takesInstancesThatShareABlockVolumeToOneMember() throws InterruptedException {
        m3.createVolume("rbd", "data");
        m3.launch("c1", "rbd", "rbd/data");
        m3.launch("c2", "rbd", "rbd/data");
        cluster.cutOff("m3");

        assertThat(m2.heal()).isEmpty();
        cluster.reconnect();
        m3.cleanup.run();

        assertThat(cluster.running("c1")).containsExactly("m1").isEqualTo(cluster.running("c2"));
        assertThat(cluster.rbd.writers(DATA)).containsExactly("m1");
        assertThat(m3.pools.volume("rbd", DATA).isMounted()).isFalse();
    }

    @Test
    void fencesOnlyTheOfflineMemberFromAFileSystem() throws InterruptedException {
        m1.createVolume("fs", "data");
        m2.launch("other", "local", "fs/data");
        m3.launch("stays", "local", "fs/data");
        m3.launch("c1", "rbd", "fs/data");
        cluster.cutOff("m3");

        assertThat(m1.heal()).isEmpty();
        assertThat(cluster.fs.writers(DATA)).containsExactly("m1", "m2");

        cluster.reconnect();
        m3.cleanup.run();
        assertThat(cluster.fs.writers(DATA)).containsExactly("m1", "m2", "m3");
        assertThat(cluster.starts("stays")).isEqualTo(2);
        assertThat(cluster.starts("other")).isOne();
    }

    @Test
    void startsNothingIfAFileSystemCannotBeFenced() {
        m1.createVolume("fs", "data");
        m3.launch("c1", "rbd", "fs/data");
        cluster.fs.whileFencing =
                () -> {
                    throw new ApiException(500, "no metadata server");
                };
        cluster.cutOff("m3");

        assertThat(m1.heal()).contains("no metadata server");

        assertThat(cluster.starts("c1")).isOne();
    }

    @Test
    void aUserMovesAnInstanceAwayFromAnOfflineMember() {
        m3.launch("c1", "rbd");
        cluster.cutOff("m3");
        assertRefused(
                400,
                "Instance server is currently offline",
                () -> m1.rescue("c1", "m2", "{\"name\": \"c2\"}"));
        failFences();
        assertThat(m1.rescue("c1", "m2", "{}")).contains("no monitor answers");
        assertThat(cluster.instance("c1").location()).isEqualTo("m3");
        cluster.rbd.whileFencing = () -> {};

        assertThat(m1.rescue("c1", "m2", "{\"name\": \"c1\", \"migration\": true}")).isEmpty();

        assertThat(cluster.instance("c1").location()).isEqualTo("m2");
        assertThat(cluster.instance("c1").ownSetting(Instance.EVACUATE_ORIGIN)).isEmpty();
        assertThat(cluster.rbd.writers(ROOT)).isEmpty();
        assertThat(m2.change("c1", "start")).isEmpty();
    }

    @Test
    void fencesNothingForAMoveThatCannotSucceed() {
        m3.launch("c1", "rbd");
        cluster.cutOff("m3");
        cluster.run("UPDATE storage_pools_nodes SET state = 0");

        assertThat(m1.rescue("c1", "m2", "{}")).contains("has no storage pool");

        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m3");
    }

    @Test
    void rescuesAnInstanceWhoseLocalVolumeIsLost() {
        m3.createVolume("local", "near");
        m3.launch("c1", "rbd", "local/near");
        var devices = cluster.instance("c1").expandedDevices();
        cluster.cutOff("m3");

        assertThat(m1.rescue("c1", "m2", "{}")).isEmpty();

        assertThat(cluster.instance("c1").location()).isEqualTo("m2");
        assertThat(cluster.instance("c1").expandedDevices()).isEqualTo(devices);
        assertThat(cluster.rbd.writers(ROOT)).isEmpty();
        assertThat(m2.change("c1", "start")).contains("near");
    }

    private void failFences() {
        cluster.rbd.whileFencing =
                () -> {
                    throw new ApiException(503, "no monitor answers");
                };
    }

    private static void loseQuorum() {
        throw new DatabaseException("no quorum");
    }
}
