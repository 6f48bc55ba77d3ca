package dev.pileus.domain.evacuation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaleMountCleanupTest {
    @Test
    void abortsAFencedClientBeforeItKillsAnyContainer(@TempDir Path folder)
            throws InterruptedException {
        try (var cluster = new SharedPoolCluster(folder)) {
            returnAfterHealing(cluster);
            var runningThen = new ArrayList<String>();
            cluster.fs.whileAborting = () -> runningThen.addAll(cluster.running("c1"));

            cluster.on("m3").cleanup.run();

            assertThat(runningThen).containsOnlyOnce("m3");
            assertThat(cluster.running("c1")).hasSize(1).doesNotContain("m3");
        }
    }

    @Test
    void triesAgainToAbortAClientWithoutHoldingUpOtherPools(@TempDir Path folder)
            throws InterruptedException {
        try (var cluster = new SharedPoolCluster(folder)) {
            returnAfterHealing(cluster);
            cluster.fs.whileAborting =
                    () -> {
                        throw new ApiException(503, "no monitor answers");
                    };

            cluster.on("m3").cleanup.run();

            assertThat(cluster.running("c1")).doesNotContain("m3");
            assertThat(cluster.database.read(StaleMount::all))
                    .extracting(StaleMount::pool)
                    .containsExactly("fs");

            cluster.fs.whileAborting = () -> {};
            cluster.on("m3").cleanup.run();

            assertThat(cluster.database.read(StaleMount::all)).isEmpty();
        }
    }

    private static void returnAfterHealing(SharedPoolCluster cluster) {
        cluster.on("m1").createVolume("fs", "data");
        cluster.on("m3").launch("c1", "rbd", "fs/data");
        cluster.cutOff("m3");
        assertThat(cluster.on("m1").heal()).isEmpty();
        cluster.reconnect();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void doesNotRestartAnInstanceThatIsFencedBetweenTwoSelects(int select, @TempDir Path folder)
            throws InterruptedException {
        try (var cluster = new SharedPoolCluster(folder)) {
            cluster.on("m3").launch("c1", "rbd");
            var instance = cluster.instance("c1");
            var takeover = Takeover.waiting(instance, true);
            var root = cluster.on("m1").pools.volume("rbd", VolumeName.container("c1"));
            cluster.database.change(_ -> takeover.insert());
            Runnable fence =
                    () -> {
                        cluster.database.change(_ -> takeover.insert());
                        cluster.database.change(_ -> takeover.assign(instance, 1));
                        takeover.rootMount(instance).fence(cluster.database, root, _ -> true);
                    };

            cluster.on("m3").cleanup(new SlowReadsDatabase(cluster.database, select, fence)).run();

            assertThat(cluster.starts("c1")).isOne();
        }
    }
}
