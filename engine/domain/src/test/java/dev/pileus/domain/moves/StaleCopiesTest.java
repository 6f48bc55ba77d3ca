package dev.pileus.domain.moves;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeSettings;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The clean-up on m2, which has received the files of an instance of m1.
class StaleCopiesTest {
    private SharedPoolCluster cluster;
    private InstanceVolumes volumes;
    private long instance;
    private PoolVolume received;

    @BeforeEach
    void receiveFiles(@TempDir Path folder) {
        cluster = new SharedPoolCluster(folder);
        cluster.on("m1").create("c1", "local");
        instance = cluster.instance("c1").id();
        volumes = new InstanceVolumes(cluster.on("m2").pools, PoolVolume::createCopyOf);
        received = VolumeMoves.aside(instance, volumes.of("local", "c1"));
        received.create(VolumeSettings.DEFAULT);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void keepsFilesThatNoMigrationExpectsUnderAnotherName() throws InterruptedException {
        cleanUp(cluster.database);
        cleanUp(cluster.database);

        assertThat(received.exists()).isFalse();
        assertThat(received.sibling(".kept.1..moving." + instance).exists()).isTrue();
    }

    @Test
    void deletesTheFilesOfAMigrationThatWasGivenUp() throws InterruptedException {
        var copy = new InstanceCopy(instance, 2, "attempt", "local", "c1", false);
        cluster.database.change(_ -> CopiesRepository.insert(copy));

        cluster.on("m2").staleCopies.deleteStale();

        assertThat(received.path().getParent()).isEmptyDirectory();
    }

    static IntStream selects() {
        return IntStream.rangeClosed(1, 16);
    }

    @ParameterizedTest
    @MethodSource("selects")
    void keepsTheFilesOfAMigrationThatCommitsBetweenTwoSelects(int select)
            throws InterruptedException {
        var copy = new InstanceCopy(instance, 2, "attempt", "local", "c1", true);
        cluster.database.change(_ -> CopiesRepository.insert(copy));
        Runnable commit =
                () -> {
                    cluster.run("UPDATE instances SET node_id = 2");
                    cluster.database.change(_ -> CopiesRepository.accept(copy));
                };

        cleanUp(new SlowReadsDatabase(cluster.database, select, commit));

        assertThat(received.exists()).isTrue();
    }

    // without a stale copy, the clean-up needs neither containers nor peers
    @SuppressWarnings("NullAway")
    private void cleanUp(Database database) throws InterruptedException {
        new StaleCopies(
                        database,
                        TestDatabase.member(2, "m2"),
                        new KeyedLocks(),
                        volumes,
                        null,
                        null)
                .deleteStale();
    }
}
