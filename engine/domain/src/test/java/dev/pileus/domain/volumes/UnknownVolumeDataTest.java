package dev.pileus.domain.volumes;

import static dev.pileus.domain.volumes.VolumeCluster.empty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.domain.storage.SnapshotFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Custom volumes on a pool that holds more than the database knows.
class UnknownVolumeDataTest {
    private VolumeCluster cluster;
    private VolumeCluster.One m1;
    private StoredVolume volume;

    @BeforeEach
    void open(@TempDir Path folder) {
        cluster = new VolumeCluster(folder, "m1");
        m1 = cluster.one("m1");
        volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "precious");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void refusesACreationARenameAndAMoveOntoUnknownFiles() throws InterruptedException {
        cluster.run("DELETE FROM storage_volumes");
        var near = m1.creation.create("p1", "default", empty("near"));
        var far = m1.creation.create("p2", "default", empty("v"));
        var refusal = "already holds " + m1.path(volume);

        assertThatThrownBy(() -> m1.creation.create("p1", "default", empty("v")))
                .hasMessageContaining(refusal);
        assertThatThrownBy(() -> m1.volumes.rename(near, "v")).hasMessageContaining(refusal);
        assertThat(move(far, "p1")).contains(refusal);
        m1.recovery.run();

        assertThat(m1.path(volume).resolve("f")).hasContent("precious");
        assertThat(cluster.database.read(Volumes::all))
                .hasSize(2)
                .allSatisfy(known -> assertThat(m1.path(known)).isDirectory());
    }

    @Test
    void anInterruptedCreationKeepsTheFilesOfItsNameAndCanBeRepeated() throws InterruptedException {
        cluster.run("UPDATE storage_volumes SET whole = 0");
        m1.clock.turn(Duration.ofMinutes(3));

        m1.recovery.run();

        assertThat(m1.path(m1.creation.create("p1", "default", empty("v")))).isEmptyDirectory();
        assertThat(m1.path(volume).resolveSibling(".kept.1.default_v/f")).hasContent("precious");
    }

    @ParameterizedTest
    @ValueSource(strings = {".moving.99", ".restored.99", ".future.99"})
    void keepsATemporaryVolumeThatMayBeTheOnlyCopy(String name) throws Exception {
        Files.move(m1.path(volume), m1.path(volume).resolveSibling(name));
        cluster.run("DELETE FROM storage_volumes");

        m1.recovery.run();
        m1.recovery.run();

        assertThat(m1.path(volume).resolveSibling(".kept.1." + name + "/f")).hasContent("precious");
    }

    @Test
    void anUnknownSnapshotSurvivesAMoveAndTheReuseOfItsName() throws InterruptedException {
        m1.places.of(volume).snapshot("s");
        m1.write(volume, "later");

        assertThat(move(volume, "p2"))
                .contains("would lose the snapshot " + m1.snapshot(volume, "s"));
        assertThat(m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null))).err())
                .isEmpty();
        m1.recovery.run();

        assertThat(m1.snapshot(volume, "s").resolve("f")).hasContent("later");
        assertThat(m1.snapshot(volume, ".kept.1.s").resolve("f")).hasContent("precious");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRowDecidesAboutASnapshotWhoseDeletionLostTheQuorum(boolean committed)
            throws InterruptedException {
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
        var files = m1.places.of(volume);
        Runnable unanswered =
                () -> {
                    if (committed) {
                        cluster.run("DELETE FROM storage_volumes_snapshots");
                    }
                    throw new NoLeaderException("no quorum");
                };

        assertThatThrownBy(() -> new SnapshotFiles(files).delete("s", unanswered))
                .hasMessage("no quorum");
        m1.recovery.run();

        assertThat(files.snapshots()).isEqualTo(committed ? List.of() : List.of("s"));
    }

    private String move(StoredVolume which, String pool) {
        var wanted =
                Json.mapper().convertValue(Map.of("name", "v", "pool", pool), VolumePost.class);
        return m1.end(m1.relocation.move("default", which, wanted)).err();
    }
}
