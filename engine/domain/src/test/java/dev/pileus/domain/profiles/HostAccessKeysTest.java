package dev.pileus.domain.profiles;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostAccessKeysTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "both 1000",
                "user 1 1",
                "uid -1 1",
                "uid 2-1 2-1",
                "uid 1-2 1",
                "uid 4294967295 1",
                "both 1 1\ngid 1 2",
                "uid 1-5 1-5\nuid 9 5",
                "uid 1 1\nlxc.cap.drop = "
            })
    void refusesBadIdMaps(String map) {
        assertThatCode(() -> InstanceOptions.checkProfile(Map.of("raw.idmap", map)))
                .hasMessageContaining("Invalid raw.idmap line");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-r", "a,../b", "loop max_loop=1", "a*"})
    void refusesWhatIsNoModuleName(String names) {
        assertThatCode(() -> InstanceOptions.checkProfile(Map.of("linux.kernel_modules", names)))
                .hasMessageContaining("Invalid kernel module name");
    }

    @ParameterizedTest
    @CsvSource({
        "major, 4096, major",
        "minor, *, minor",
        "mode, 4755, mode",
        "uid, -1, uid",
        "source, dev/a, source",
        "path, /dev/../a, must not contain",
        "path, /proc/a, own files",
        "uid, 0, missing the required"
    })
    void refusesBadDeviceNodes(String key, String value, String complaint) {
        assertThatCode(() -> UnixDevice.of(Map.of("type", "unix-char", key, value)))
                .hasMessageContaining(complaint);
    }

    @Test
    void refusesTwoNodesAtOnePath() {
        assertThatCode(() ->
                        Devices.requireDistinct(
                                Map.of(
                                        "a",
                                        Map.of("type", "unix-char", "source", "/dev/a"),
                                        "b",
                                        Map.of("type", "unix-block", "path", "dev//a"))))
                .hasMessageContaining("same path: /dev/a");
    }
}
