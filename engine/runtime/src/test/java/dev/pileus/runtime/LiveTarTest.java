package dev.pileus.runtime;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The messages of GNU tar 1.34 for changes between two of its system calls, which no test can
/// time.
class LiveTarTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./f: Cannot open: Too many levels of symbolic links",
                "./f: Cannot open: No such device or address",
                "./d: Cannot savedir: Not a directory",
                "./l: Cannot readlink: Invalid argument",
                "f: Warning: Cannot llistxattrat: No such file or directory"
            })
    void toleratesAnEntryThatChangesItsType(String message) {
        assertThatCode(() -> endWith(message)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./f: Cannot open: Permission denied",
                "./f: Cannot stat: Input/output error",
                "./f: Read error at byte 0, while reading 512 bytes: Input/output error",
                "./File removed before we read it: Cannot open: Input/output error",
                "/volume: Cannot open: No such file or directory"
            })
    void reportsARealErrorAmongChanges(String message) {
        assertThatThrownBy(() -> endWith(message)).hasMessageContaining(message);
    }

    private static void endWith(String message) {
        var script =
                "printf 'tar: %s\\n' './a: File removed before we read it' \"$0\" 'Exiting with failure status due to previous errors' >&2; exit 2";
        try (var tar = HostPipe.from(List.of("sh", "-c", script, message), LiveTar::isHarmless)) {
            LiveTar.requireSuccess(tar);
        }
    }
}
