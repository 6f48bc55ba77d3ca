package dev.pileus.domain.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomVolumeRefreshTest {
    @TempDir Path folder;
    private VolumeCluster cluster;
    private VolumeCluster.One m1;

    @BeforeEach
    void start() {
        cluster = new VolumeCluster(folder, "m1");
        m1 = cluster.one("m1");
        create("v", "precious", "daily", "own");
        m1.clock.turn(Duration.ofHours(1));
        create("source", "new", "daily");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void replacesASnapshotOfTheSameNameAndDeletesThoseThatTheSourceLacks() {
        assertThat(refresh(false)).isEmpty();

        assertHolds("v", "new", "new", "daily");
        assertHolds("source", "new", "new", "daily");
    }

    @Test
    void keepsAllSnapshotsWhenOnlyTheVolumeIsRefreshed() {
        assertThat(refresh(true)).isEmpty();

        assertHolds("v", "new", "precious", "daily", "own");
    }

    @Test
    void leavesAVolumeThatAnInstanceUses() {
        use();

        assertThatThrownBy(() -> refresh(false))
                .hasMessageContaining(
                        "that instances use: detach it first, also from stopped instances");
        assertHolds("v", "precious", "precious", "daily", "own");
    }

    @Test
    void leavesAVolumeThatIsAttachedDuringTheTransfer() {
        cluster.whileCopying =
                () -> {
                    cluster.whileCopying = () -> {};
                    use();
                };

        assertThat(refresh(false)).contains("that instances use");
        assertHolds("v", "precious", "precious", "daily", "own");
    }

    private void use() {
        cluster.attach();
        cluster.run(
                "INSERT INTO instances (name, project_id, node_id, architecture, creation_date) VALUES ('c1', 1, 1, 2, '2026-01-01T00:00:00Z')");
        cluster.run(
                "INSERT INTO instances_profiles (instance_id, profile_id, apply_order) SELECT id, 1, 1 FROM instances");
    }

    private void create(String name, String text, String... snapshots) {
        m1.write(m1.creation.create("p1", "default", VolumeCluster.empty(name)), text);
        for (var snapshot : snapshots) {
            m1.end(m1.snapshots.create(volume(name), new NewVolumeSnapshot(snapshot, "", null)));
        }
    }

    /// Returns the operation's error.
    private String refresh(boolean volumeOnly) {
        var source = new NewVolume.Source("copy", "source", "p1", "m1", "", volumeOnly, true);
        var wanted = VolumeCluster.wanted("v", "custom", "", Map.of(), source);
        return m1.end(m1.refresh.copy("p1", "default", wanted)).err();
    }

    private StoredVolume volume(String name) {
        return m1.volumes.find("p1", "default", name, "");
    }

    private void assertHolds(String name, String text, String inSnapshots, String... snapshots) {
        var volume = volume(name);
        assertThat(m1.path(volume).resolve("f")).hasContent(text);
        assertThat(volume.snapshots()).map(one -> one.name()).containsExactly(snapshots);
        assertThat(m1.places.of(volume).snapshots()).containsExactlyInAnyOrder(snapshots);
        for (var snapshot : snapshots) {
            assertThat(m1.snapshot(volume, snapshot).resolve("f")).hasContent(inSnapshots);
        }
    }
}
