package dev.pileus.runtime.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.runtime.HostPipe;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountedInputTest {
    @Test
    void aSparseFileIsReadWholeFromASlowPipe(@TempDir Path folder) throws IOException {
        var content = new byte[1 << 20];
        Arrays.fill(content, 0, 20_000, (byte) 1);
        Arrays.fill(content, 900_000, 920_000, (byte) 2);
        var dense = Files.write(folder.resolve("dense"), content);
        HostPipe.run(List.of("cp", "--sparse=always", dense.toString(), folder + "/sparse"));
        var archive = folder.resolve("archive");
        HostPipe.run(
                List.of(
                        "tar",
                        "--create",
                        "--file=-",
                        "--format=posix",
                        "--sparse",
                        "--directory=" + folder,
                        "sparse"),
                archive);
        var slow =
                new FilterInputStream(Files.newInputStream(archive)) {
                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        return super.read(buffer, offset, Math.min(length, 100));
                    }
                };

        try (var tar = new TarArchiveInputStream(new CountedInput(slow))) {
            assertThat(tar.getNextEntry().isSparse()).isTrue();
            assertThat(Arrays.mismatch(tar.readAllBytes(), content)).isEqualTo(-1);
            assertThat(tar.getNextEntry()).isNull();
        }
    }
}
