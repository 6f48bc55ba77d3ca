package dev.pileus.runtime.storage.dir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles.Taking;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.transfer.VolumeRefresh;
import dev.pileus.domain.transfer.VolumeRefresh.RefreshSteps;
import dev.pileus.runtime.transfer.TreeDifferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a refresh leaves in a real pool, whichever step fails.
class VolumeRefreshTest {
    private static final List<String> NEW = List.of("one", "two");

    @TempDir Path pool;
    private VolumeDriver driver;
    private VolumeDifferences differences;
    private PoolVolume source;
    private PoolVolume target;

    @BeforeEach
    void fill() throws Exception {
        driver = new DirVolumes(pool);
        differences = new VolumeDifferences(new TreeDifferences(pool, Clock.systemUTC()));
        source = volume("source", "one", "two", "new");
        target = volume("target", "surplus", "old");
    }

    /// Writes each text, and takes a snapshot named after each but the last.
    private PoolVolume volume(String name, String... texts)
            throws IOException, InterruptedException {
        var volume = new PoolVolume("p", driver, VolumeName.custom("default", name));
        volume.create(VolumeSettings.DEFAULT);
        for (var text : texts) {
            Files.writeString(volume.mount().resolve("f"), text);
            if (!text.equals(texts[texts.length - 1])) {
                volume.snapshot(text);
            }
        }
        return volume;
    }

    @Test
    void bringsFilesAndSnapshots() throws Exception {
        refresh("nothing");

        assertTarget("new", "one", "two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fetch two", "confirm 1", "confirm 2"})
    void changesNothingBeforeAllHasArrived(String failing) {
        assertThatThrownBy(() -> refresh(failing)).hasMessageContaining(failing);

        assertTarget("old", "surplus");
    }

    @Test
    void hasTheNewFilesAndItsOldSnapshotsIfASnapshotCannotBeStored() {
        assertThatThrownBy(() -> refresh("record two")).hasMessageContaining("record two");

        assertTarget("new", "surplus", "one");
    }

    private void assertTarget(String text, String... snapshots) {
        assertThat(target.mount().resolve("f")).hasContent(text);
        assertThat(target.snapshots()).containsExactlyInAnyOrder(snapshots);
        for (var snapshot : snapshots) {
            assertThat(target.openSnapshot(snapshot).path().resolve("f")).hasContent(snapshot);
        }
        assertThat(driver.list(VolumeName.Kind.CUSTOM))
                .containsOnlyKeys("default_source", "default_target");
    }

    private void refresh(String failing) throws InterruptedException {
        new KeyedLocks()
                .alone(
                        7,
                        held ->
                                new VolumeRefresh(differences)
                                        .run(held, target, NEW, new FailingSteps(failing)));
    }

    private final class FailingSteps implements RefreshSteps {
        private final String failing;
        private int confirmations;

        FailingSteps(String failing) {
            this.failing = failing;
        }

        private void reach(String step) {
            if (step.equals(failing)) {
                throw new ApiException(500, step);
            }
        }

        @Override
        public void createClone(PoolVolume volume, PoolVolume clone) throws InterruptedException {
            clone.createFrom(volume, VolumeDriver.CURRENT, VolumeSettings.DEFAULT);
        }

        @Override
        public void fetch(PoolVolume clone) throws InterruptedException {
            differences.describe(
                    clone,
                    description -> {
                        try (var outgoing = differences.to(description)) {
                            for (var part : List.of("one", "two", VolumeDriver.CURRENT)) {
                                reach("fetch " + part);
                                outgoing.send(
                                        source,
                                        part,
                                        stream -> differences.receive(clone, part, stream));
                            }
                        }
                    });
        }

        @Override
        public void confirm() {
            reach("confirm " + ++confirmations);
        }

        @Override
        public void deleteSurplus() {
            target.deleteSnapshot("surplus");
        }

        @Override
        public void record(String snapshot, Taking take) throws InterruptedException {
            reach("record " + snapshot);
            take.run(snapshot);
        }
    }
}
