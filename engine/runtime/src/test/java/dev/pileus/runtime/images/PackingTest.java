package dev.pileus.runtime.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Image;
import dev.pileus.domain.images.ImageManifest;
import dev.pileus.runtime.HostPipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackingTest {
    /// The offset of a gzip file's extra flags: 2 for the best compression, 4 for the fastest.
    private static final int GZIP_FLAGS = 8;

    @TempDir Path temporary;

    @ParameterizedTest
    @CsvSource({"gzip, 0", "gzip -9, 2", "gzip  --rsyncable -1, 4", "gzip --best, 2"})
    void passesTheLevelToTheCompressor(String algorithm, byte flags) throws IOException {
        assertThat(Files.readAllBytes(pack(algorithm))[GZIP_FLAGS]).isEqualTo(flags);
    }

    @ParameterizedTest
    @CsvSource({"none, NONE", "xz -1 -T2, XZ", "xz -9 -T1, XZ"})
    void writesTheNamedFormat(String algorithm, Compression format) throws IOException {
        var file = pack(algorithm);
        assertThat(Compression.of(file)).isEqualTo(format);
        assertThat(TarCheck.here(file, format).top()).containsOnly("metadata.yaml", "rootfs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip --version", "gzip -9;", "xz --format=lzma", "none -9"})
    void refusesOtherArguments(String algorithm) {
        assertThatThrownBy(() -> pack(algorithm))
                .hasMessageContaining(
                        "argument \"%s\" is not supported", algorithm.split(" ", 2)[1]);
    }

    @Test
    void refusesAFileThatNeedsTooMuchMemoryToDecompress() throws IOException {
        var file = temporary.resolve("large-dictionary.tar.xz");
        HostPipe.run(
                List.of("xz", "-c", "-T1", "--lzma2=dict=256MiB,mf=hc3", pack("none").toString()),
                file);

        assertThatThrownBy(() -> TarCheck.here(file, Compression.XZ))
                .hasMessageContaining("Memory usage limit");
    }

    private Path pack(String algorithm) throws IOException {
        var images = ImageFolder.in(temporary.resolve("images"));
        var rootfs = Files.createDirectories(temporary.resolve("instance/rootfs"));
        Files.writeString(rootfs.resolve("note"), "text");
        var upload = images.expect();
        var manifest = new ImageManifest("x86_64", Instant.EPOCH, Image.NEVER, Map.of());
        images.pack(temporary.resolve("instance"), manifest, algorithm, upload);
        return upload.metadata();
    }
}
