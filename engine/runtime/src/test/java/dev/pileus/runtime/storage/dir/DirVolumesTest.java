package dev.pileus.runtime.storage.dir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.runtime.storage.VolumeDriverContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirVolumesTest extends VolumeDriverContract {
    @TempDir Path pool;

    @Override
    protected VolumeDriver driver() {
        return new DirVolumes(pool);
    }

    @Test
    void findsTheVolumesThatReleasesHaveStored() throws IOException {
        for (var folder :
                List.of(
                        "containers/c1/rootfs",
                        "containers-snapshots/c1/snap0",
                        "custom/default_v",
                        "containers/.deleted-1")) {
            Files.createDirectories(pool.resolve(folder));
        }

        assertThat(driver().list(VolumeName.Kind.CONTAINER))
                .isEqualTo(Map.of("c1", List.of("snap0")));
        assertThat(driver().exists(VolumeName.custom("default", "v"))).isTrue();
    }

    @Test
    void bringsTogetherWhatAnInterruptedRenameHasSplit() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        var aside = volume(VolumeName.Purpose.MOVING.of(7));
        Files.move(driver().path(volume), driver().path(aside));

        driver().rename(aside, volume);

        assertThat(read(volume)).isEqualTo("one");
        assertThat(read(volume, "s")).isEqualTo("one");
    }
}
