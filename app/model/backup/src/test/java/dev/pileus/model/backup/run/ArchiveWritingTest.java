package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Command;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(
        value = ArchiveFormat.class,
        names = {"GZIP", "ZSTD", "XZ"})
class ArchiveWritingTest {
    private final ArchiveFormat format;
    private final ByteArrayOutputStream stored = new ByteArrayOutputStream();
    private byte[] tarball = {};

    ArchiveWritingTest(ArchiveFormat format) {
        this.format = format;
    }

    @BeforeEach
    void createTarball(@TempDir Path folder) throws IOException {
        var noise = new byte[500_000];
        new Random(1).nextBytes(noise);
        var backup = Files.createDirectory(folder.resolve("backup"));
        Files.writeString(backup.resolve("index.yaml"), "config:\n  name: web\n");
        Files.write(backup.resolve("data"), noise);
        var file = folder.resolve("export.tar");
        Command.of(
                        "tar",
                        "-C",
                        folder.toString(),
                        "-cf",
                        file.toString(),
                        "backup/index.yaml",
                        "backup/data")
                .output();
        tarball = Files.readAllBytes(file);
    }

    @Test
    void storesTheTarballOfADownload() throws IOException {
        assertThat(unpack(packed(tarball), stored)).isEqualTo(tarball.length);
        assertThat(stored.toByteArray()).isEqualTo(tarball);
    }

    @Test
    void rejectsACutDownloadAndACutTarball() throws IOException {
        var whole = packed(tarball);
        for (var cut :
                List.of(
                        Arrays.copyOf(whole, whole.length / 2),
                        Arrays.copyOf(whole, whole.length - 1),
                        packed(Arrays.copyOf(tarball, 512 * 500)))) {
            assertThatThrownBy(() -> unpack(cut, stored)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void rejectsAWrongChecksumAlsoAfterARewrite() throws IOException {
        var download = packed(tarball);
        assertThat(rewrite(download)).isPositive();

        download[download.length - (format == ArchiveFormat.GZIP ? 5 : 1)] ^= 1;

        assertThatThrownBy(() -> unpack(download, stored)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> rewrite(download)).isInstanceOf(IOException.class);
    }

    @Test
    void passesOnTheFailureOfTheStore() {
        var failure = new StoreException(Phrase.verbatim("full"));
        var full =
                new OutputStream() {
                    @Override
                    public void write(int one) {
                        throw failure;
                    }
                };

        assertThatThrownBy(() -> unpack(packed(tarball), full)).isSameAs(failure);
    }

    private long unpack(byte[] download, OutputStream file) throws IOException {
        return ArchiveWriting.unpack(new ByteArrayInputStream(download), file, _ -> {});
    }

    private long rewrite(byte[] download) throws IOException {
        var rewrite = new SnapshotRewrite("", new LostAttributes(false));
        return ArchiveWriting.rewrite(
                new ByteArrayInputStream(download), rewrite, ArchiveFormat.NONE, stored, _ -> {});
    }

    private byte[] packed(byte[] plain) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var output = LocalCompression.into(bytes, format)) {
            output.write(plain);
        }
        return bytes.toByteArray();
    }
}
