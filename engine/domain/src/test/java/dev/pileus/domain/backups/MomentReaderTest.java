package dev.pileus.domain.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.storage.PlainFolders;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.transfer.OneFileDifferences;
import dev.pileus.domain.transfer.VolumeDifferences;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports from a pool without copy-on-write.
class MomentReaderTest {
    private final MomentReader reader =
            new MomentReader(new VolumeDifferences(new OneFileDifferences()));
    private final List<Path> read = new ArrayList<>();
    private long freeSpace = 1L << 30;
    private PoolVolume volume;

    /// Writes to the volume until it is frozen, and again afterwards.
    private final Freezer busy =
            new Freezer() {
                @Override
                public void whileFrozen(Reading reading) throws InterruptedException {
                    OneFileDifferences.write(volume.path(), "frozen");
                    reading.run();
                    OneFileDifferences.write(volume.path(), "resumed");
                }

                @Override
                public boolean whileIdle(Reading reading) {
                    return false;
                }
            };

    @BeforeEach
    void createVolume(@TempDir Path pool) {
        var driver =
                new PlainVolumes(pool, new PlainFolders()) {
                    @Override
                    public long freeSpace() {
                        return freeSpace;
                    }
                };
        volume = new PoolVolume("p", driver, VolumeName.custom("default", "v"));
        volume.create(VolumeSettings.DEFAULT);
        OneFileDifferences.write(volume.path(), "running");
    }

    @Test
    void readsTheFrozenFilesAfterTheirWriterHasResumed() throws InterruptedException {
        reader.read(
                volume,
                7,
                busy,
                folder -> {
                    assertThat(folder.resolve("f")).hasContent("frozen");
                    assertThat(volume.path().resolve("f")).hasContent("resumed");
                    read.add(folder);
                });

        assertThat(read.getFirst()).doesNotExist();
    }

    @Test
    void aFullPoolCanExportOnlyIdleFiles() throws InterruptedException {
        freeSpace = 200L << 20;

        assertThatThrownBy(() -> reader.read(volume, 7, busy, read::add))
                .hasMessageContaining("of free space for a temporary copy");
        reader.read(volume, 7, Freezer.NONE, read::add);

        assertThat(read).containsExactly(volume.path());
    }
}
