package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StorageVolume;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeChangeTest {
    @ParameterizedTest
    @CsvSource({
        "data, custom, true",
        "data/logs, custom, true",
        "data2, custom, false",
        "data, virtual-machine, false"
    })
    void knowsTheDevicesOfAVolume(String source, String type, boolean expected) {
        var volume = VolumeChange.fresh("default", "data", "", StorageVolume.FILESYSTEM);
        var device = Map.of("pool", "fast", "source", source, "source.type", type);

        assertThat(VolumeChange.isOf("fast", volume, device)).isEqualTo(expected);
    }
}
