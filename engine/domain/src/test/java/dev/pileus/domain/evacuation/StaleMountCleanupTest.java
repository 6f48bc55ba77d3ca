package dev.pileus.domain.evacuation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaleMountCleanupTest {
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
