package dev.pileus.model.archives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.testkit.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads what the programs of a server write.
class DecompressionTest {
    private final byte[] content = new byte[200_000];

    @TempDir private Path folder;

    @BeforeEach
    void createContent() throws IOException {
        var random = new Random(1);
        for (int index = 0; index < content.length; index++) {
            content[index] = (byte) ('a' + random.nextInt(4));
        }
        Files.write(folder.resolve("plain"), content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat", "gzip", "zstd", "xz", "xz --format=lzma", "bzip2"})
    void unpacks(String program) throws IOException {
        assertThat(unpacked(packed(program + " <plain"))).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd", "xz", "bzip2"})
    void unpacksTheSeveralStreamsOfAParallelCompressor(String program) throws IOException {
        var script = "head -c 1000 plain | %1$s; tail -c +1001 plain | %1$s".formatted(program);
        assertThat(unpacked(packed(script))).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd", "xz", "bzip2"})
    void rejectsATruncatedOrDamagedArchive(String program) throws IOException {
        var whole = packed(program + " <plain");
        for (int length : new int[] {14, whole.length / 2, whole.length - 4, whole.length - 1}) {
            assertThatIOException().isThrownBy(() -> unpacked(Arrays.copyOf(whole, length)));
        }
        whole[whole.length / 2] ^= 1;
        assertThatIOException().isThrownBy(() -> unpacked(whole));
    }

    @Test
    void acceptsPaddingAfterGzip() throws IOException {
        assertThat(unpacked(packed("gzip <plain; head -c 512 /dev/zero"))).isEqualTo(content);
    }

    private byte[] packed(String script) throws IOException {
        Command.of("sh", "-ec", "cd \"$0\"; (" + script + ") >packed", folder.toString()).output();
        return Files.readAllBytes(folder.resolve("packed"));
    }

    private static byte[] unpacked(byte[] archive) throws IOException {
        try (var plain = Decompression.of(new ByteArrayInputStream(archive))) {
            return plain.readAllBytes();
        }
    }
}
