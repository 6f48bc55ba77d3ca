package dev.pileus.model.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The samples were written by GNU tar and the stock compressors.
class ArchiveFormatTest {
    @ParameterizedTest
    @EnumSource(names = {"GZIP", "ZSTD", "XZ"})
    void readsAWholeArchiveAndRefusesEveryShorterOne(ArchiveFormat format) throws IOException {
        var whole = sample(format);
        var input = new ByteArrayInputStream(whole);
        format.readToEnd(input);
        assertThat(input.available()).isZero();

        for (int length = 0; length < whole.length; length++) {
            assertRefused(format, Arrays.copyOf(whole, length));
        }
    }

    /// Cuts the tarball between two entries, and within a file of zeros.
    @ParameterizedTest
    @ValueSource(ints = {1536, 8192})
    void refusesATruncatedTarballEvenInIntactGzip(int length) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var plain = new GZIPInputStream(new ByteArrayInputStream(sample(ArchiveFormat.GZIP)));
                var gzip = new GZIPOutputStream(packed)) {
            var cut = plain.readNBytes(length);
            assertRefused(ArchiveFormat.NONE, cut);
            gzip.write(cut);
        }
        assertRefused(ArchiveFormat.GZIP, packed.toByteArray());
    }

    private static void assertRefused(ArchiveFormat format, byte[] archive) {
        assertThatThrownBy(
                        () -> format.readToEnd(new ByteArrayInputStream(archive)),
                        "%d bytes",
                        archive.length)
                .isInstanceOf(IOException.class);
    }

    private static byte[] sample(ArchiveFormat format) throws IOException {
        try (var input =
                ArchiveFormatTest.class.getResourceAsStream("/archives/web" + format.extension())) {
            return Objects.requireNonNull(input).readAllBytes();
        }
    }
}
