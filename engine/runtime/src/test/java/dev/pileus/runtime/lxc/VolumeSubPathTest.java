package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeSubPathTest {
    @TempDir Path pool;
    private Path volume;
    private Path outside;

    @BeforeEach
    void fill() throws IOException {
        volume = Files.createDirectory(pool.resolve("volume"));
        outside = Files.createDirectory(pool.resolve("outside"));
        Files.createFile(Files.createDirectory(volume.resolve("sub")).resolve("file"));
        Files.createSymbolicLink(volume.resolve("inner"), Path.of("sub"));
        Files.createSymbolicLink(volume.resolve("up"), Path.of("../outside"));
        Files.createSymbolicLink(volume.resolve("absolute"), outside);
    }

    @ParameterizedTest
    @CsvSource({
        "sub/,sub",
        "sub/file,sub/file",
        "inner,sub",
        "a/./b//c,a/b/c",
        "inner/new,sub/new"
    })
    void opensOrCreatesAPath(String path, String real) throws IOException {
        try (var found = VolumeSubPath.open(volume, path)) {
            assertThat(Files.isSameFile(found.path(), volume.resolve(real))).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "up", "up/new", "absolute", "absolute/new", "/sub"})
    void neverLeavesTheVolume(String path) {
        assertThatThrownBy(() -> VolumeSubPath.open(volume, path))
                .hasMessageContaining("resolves outside of the volume");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void keepsTheDirectoryThatItFoundWhenALinkIsSwappedIn() throws IOException {
        try (var found = VolumeSubPath.open(volume, "sub")) {
            Files.move(volume.resolve("sub"), volume.resolve("moved"));
            Files.createSymbolicLink(volume.resolve("sub"), outside);

            assertThat(found.path().resolve("file")).exists();
        }
    }
}
