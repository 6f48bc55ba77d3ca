package dev.pileus.domain.evacuation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.OtherDatabase;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.instances.SharedPoolMember;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The target m1 stalls while it takes an instance from m3, and loses the takeover to m2.
class TakeoverServiceTest {
    private static final VolumeName ROOT = VolumeName.container("c1");

    private SharedPoolCluster cluster;
    private SharedPoolMember m1;

    @BeforeEach
    void form(@TempDir Path folder) {
        cluster = new SharedPoolCluster(folder);
        m1 = cluster.on("m1");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void doesNotFenceTheNewOwnerBeforeTheMove() throws InterruptedException {
        cluster.on("m3").launch("c1", "rbd");
        interruptHealingOn("m3");

        // the fourth query is the trial of the move
        m1.takeovers(stallingAfter(4)).resume();

        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m2");
    }

    @Test
    void doesNotFenceTheNewOwnerBeforeTheStart() throws InterruptedException {
        cluster.on("m3").launch("c1", "rbd");
        interruptHealingOn("m1");

        // the fourth query loads the instance to start
        m1.takeovers(stallingAfter(4)).resume();

        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m2");
        assertThat(cluster.running("c1")).doesNotContain("m1");
        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void revokesNoCustomVolumeAfterLosingTheTakeover() throws InterruptedException {
        m1.createVolume("fs", "data");
        cluster.on("m3").launch("c1", "rbd", "fs/data");
        interruptHealingOn("m3");
        cluster.rbd.whileFencing =
                () -> cluster.run("UPDATE instances_takeovers SET target_id = 2");

        m1.takeovers.resume();

        assertThat(cluster.fs.writers(VolumeName.custom("default", "data"))).contains("m3");
    }

    @ParameterizedTest
    @CsvSource({"m3, false", "m3, true", "m1, false", "m1, true"})
    void sparesTheNewOwnerAfterStallingInsideAFence(String location, boolean confirmed)
            throws InterruptedException {
        cluster.on("m3").launch("c1", "rbd");
        interruptHealingOn(location);
        stallInFence(
                confirmed,
                () -> {
                    cluster.cutOff("m1", "m3");
                    assertThat(cluster.on("m2").heal()).isEmpty();
                });

        m1.takeovers.resume();

        assertThat(cluster.rbd.writers(ROOT)).containsExactly("m2");
        assertThat(cluster.running("c1")).doesNotContain("m1");
        assertThat(cluster.warned()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sparesTheNewHolderOfACustomVolume(boolean confirmed) {
        var m2 = cluster.on("m2");
        var volume = cluster.on("m3").createVolume("rbd", "data");
        cluster.cutOff("m3");
        stallInFence(
                confirmed,
                () -> {
                    cluster.cutOff("m1", "m3");
                    m2.launch("c2", "local", "rbd/data");
                    if (confirmed) {
                        throw new ApiException(503, "Ceph does not answer");
                    }
                });

        assertThatThrownBy(() -> m1.custody.reachable(volume)).isInstanceOf(ApiException.class);

        assertThat(cluster.rbd.writers(VolumeName.custom("default", "data"))).containsExactly("m2");
        assertThat(cluster.database.read(StaleMount::all))
                .isNotEmpty()
                .allMatch(StaleMount::fenced);
    }

    /// Runs an action within the next fence, before or after its confirmation.
    private void stallInFence(boolean confirmed, Runnable meanwhile) {
        var stalled = new AtomicBoolean();
        Runnable once =
                () -> {
                    if (!stalled.getAndSet(true)) {
                        meanwhile.run();
                    }
                };
        if (confirmed) {
            cluster.rbd.whileBlocklisting = once;
        } else {
            cluster.rbd.whileFencing = once;
        }
    }

    /// Leaves m1's takeover unfinished at the fence during which the instance has this location.
    private void interruptHealingOn(String location) {
        cluster.rbd.whileFencing =
                () -> {
                    if (cluster.instance("c1").location().equals(location)) {
                        throw new DatabaseException("no quorum");
                    }
                };
        cluster.cutOff("m3");
        assertThat(m1.heal()).isNotEmpty();
        cluster.rbd.whileFencing = () -> {};
    }

    /// Returns a database after whose query of this number m2 heals the instance.
    private Database stallingAfter(int number) {
        var queries = new AtomicInteger();
        return new OtherDatabase(cluster.database) {
            @Override
            public <T> T read(Query<T> query) {
                return readLatest(query);
            }

            @Override
            public <T> T readLatest(Query<T> query) {
                var result = super.readLatest(query);
                if (queries.incrementAndGet() == number) {
                    cluster.cutOff("m1", "m3");
                    assertThat(cluster.on("m2").heal()).isEmpty();
                }
                return result;
            }
        };
    }
}
