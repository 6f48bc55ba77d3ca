package dev.pileus.domain.volumes;

import static dev.pileus.domain.Refusals.assertRefused;
import static dev.pileus.domain.volumes.VolumeCluster.empty;
import static dev.pileus.domain.volumes.VolumeCluster.wanted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeCopiesTest {
    @TempDir Path folder;
    private VolumeCluster cluster;
    private VolumeCluster.One m1;
    private VolumeCluster.One m2;

    @BeforeEach
    void start() {
        cluster = new VolumeCluster(folder, "m1", "m2");
        m1 = cluster.one("m1");
        m2 = cluster.one("m2");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void copiesFromOtherMembersWithSnapshots() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("", "", null)));
        m1.write(volume, "two");

        var whole = m2.end(m2.copying.copy("p2", "default", copy("w", "v", "m1", false)));
        var once = m2.end(m2.copying.copy("p2", "default", copy("x", "v/snap0", "m1", true)));

        assertThat(whole.err() + once.err()).isEmpty();
        var copied = m2.volumes.find("p2", "default", "w", "");
        assertThat(copied.location()).isEqualTo("m2");
        assertThat(m2.path(copied).resolve("f")).hasContent("two");
        assertThat(m2.snapshot(copied, "snap0").resolve("f")).hasContent("one");
        assertThat(m2.path("p2", "default", "x").resolve("f")).hasContent("one");
        assertRefused(
                404,
                "Storage volume snapshot not found",
                () -> m2.copying.copy("p2", "default", copy("y", "v/nope", "m1", true)));
    }

    @Test
    void leavesNothingOfACopyThatFailed() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.run(
                "INSERT INTO storage_volumes_snapshots (storage_volume_id, name, creation_date) SELECT id, 'lost', '2026-01-01T00:00:00Z' FROM storage_volumes");
        var operation = m1.end(m1.copying.copy("p2", "default", copy("w", "v", "m1", false)));
        assertThat(operation.err()).isEqualTo("The files are missing");
        assertThat(m1.volumes.list("p2", "default", "")).isEmpty();
        assertThat(m1.path("p2", "default", "w")).doesNotExist();
        assertThat(m1.path(volume)).exists();
    }

    @Test
    void copiesTheVolumeThatWasMeantUnderWhateverName() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "meant");
        assertThat(m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null))).err())
                .isEmpty();
        volume = m1.volumes.find("p1", "default", "v", "");
        var meant = VolumeSender.Read.of(volume, "");
        var meantSnapshot = VolumeSender.Read.of(volume, "s");
        var renamed = m1.volumes.rename(volume, "w");
        m1.creation.create("p1", "default", empty("v"));
        assertThat(m1.sender.find(meant))
                .contains(new VolumeSender.Source(m1.places.of(renamed), ""));
        assertThat(m1.sender.find(meantSnapshot))
                .contains(new VolumeSender.Source(m1.places.of(renamed), "s"));
    }

    @Test
    void nobodySeesACopyBeforeItIsComplete() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.whileCopying =
                () ->
                        assertRefused(
                                400,
                                "The storage volume is still being made",
                                () -> m1.volumes.find("p2", "default", "w", ""));
        assertThat(m1.end(m1.copying.copy("p2", "default", copy("w", "v", "m1", false))).err())
                .isEmpty();
        assertThat(m1.volumes.find("p2", "default", "w", "").whole()).isTrue();

        cluster.whileCopying =
                () ->
                        assertThat(
                                        VolumeSnapshotsService.list(
                                                m1.volumes.find("p1", "default", "v", "")))
                                .isEmpty();
        assertThat(m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null))).err())
                .isEmpty();
        assertThat(VolumeSnapshotsService.list(m1.volumes.find("p1", "default", "v", "")))
                .hasSize(1);
    }

    /// The time of a snapshot may be over before its turn comes.
    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2"})
    void leavesOutSnapshotsThatAreGoneWhenTheirTurnComes(String member) {
        var volume = m1.creation.create("p1", "default", empty("v"));
        for (var name : new String[] {"early", "late"}) {
            m1.write(volume, name);
            m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot(name, "", null)));
        }
        cluster.whileCopying =
                () ->
                        cluster.run(
                                "DELETE FROM storage_volumes_snapshots WHERE name = 'late' AND storage_volume_id = ?",
                                volume.id());
        var copying = cluster.one(member);

        var operation =
                copying.end(copying.copying.copy("p2", "default", copy("w", "v", "m1", false)));

        assertThat(operation.err()).isEmpty();
        var copied = copying.volumes.find("p2", "default", "w", "");
        assertThat(VolumeSnapshotsService.list(copied))
                .extracting(VolumeSnapshot::name)
                .containsExactly("w/early");
        assertThat(copying.path(copied).resolve("f")).hasContent("late");
        assertThat(copying.snapshot(copied, "early").resolve("f")).hasContent("early");
    }

    @Test
    void refusesWhatNobodyWouldCarryOutForTheCopy() {
        m1.creation.create("p1", "default", empty("v"));
        var source = new NewVolume.Source("copy", "v", "p1", "m1", "", false, false);
        assertRefused(
                400,
                "Invalid size \"99EiB\"",
                () ->
                        m1.copying.copy(
                                "p1",
                                "default",
                                wanted("w", "custom", "", Map.of("size", "99EiB"), source)));
        assertThat(m1.volumes.list("p1", "default", "")).hasSize(1);
    }

    @Test
    void refusesAnImpossibleScheduleAsAnOverride() {
        m1.creation.create("p1", "default", empty("v"));
        var never = Map.of("snapshots.schedule", "0 0 31 2 *");
        var wanted =
                VolumeCluster.wanted(
                        "w", "custom", "", never, copy("w", "v", "m1", false).source());

        assertThatThrownBy(() -> m1.copying.copy("p1", "default", wanted))
                .hasMessageContaining("never has");
    }

    private static NewVolume copy(String name, String of, String location, boolean alone) {
        var source = new NewVolume.Source("copy", of, "p1", location, "", alone, false);
        return wanted(name, "custom", "", Map.of(), source);
    }
}
