package dev.pileus.runtime.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.backups.BackupLayout.Span;
import dev.pileus.runtime.images.Compression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupCheckTest {
    private static final int RECORD = 512;

    @TempDir Path folder;

    @Test
    void selectsOnlyTheFilesOfInstancesAndSnapshots() throws IOException {
        var file =
                archive(
                        "./ ; ./backup/index.yaml ; ./backup/container/ ; ./backup/container/rootfs/ ; ./backup/container/backup.yaml ; ./backup/container/templates/a ; ./backup/snapshots/s/rootfs/ ; ./backup/snapshots/s/state ; ._backup");

        assertThat(BackupCheck.here(file, Compression.NONE).spans())
                .containsExactly(
                        new Span("backup/container", 3 * RECORD, 4 * RECORD),
                        new Span("backup/container", 5 * RECORD, 6 * RECORD),
                        new Span("backup/snapshots/s", 6 * RECORD, 7 * RECORD));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup/volume/../../x",
                "/backup/volume/x",
                "backup//volume/x",
                "backup/./volume/x",
                "backup/volume -> elsewhere",
                "backup/container/rootfs -> elsewhere",
                "backup/volume/link -> elsewhere ; backup/volume/link/x",
                "backup/index.yaml ; backup/volume/x => backup/index.yaml",
                "backup/volume/link -> elsewhere ; backup/volume/x => backup/volume-snapshots/link/y"
            })
    void refusesEntriesThatLeaveTheirDirectory(String entries) throws IOException {
        var file = archive(entries);

        assertThatThrownBy(() -> BackupCheck.here(file, Compression.NONE))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("The backup has a file that must not be unpacked");
    }

    @Test
    void refusesAnIndexThatIsALink() throws IOException {
        var file = archive("backup/index.yaml -> elsewhere");

        assertThatThrownBy(() -> BackupCheck.here(file, Compression.NONE))
                .hasMessageContaining("is no file");
    }

    @ParameterizedTest
    @CsvSource({
        "backup/index.yaml, 5, larger than 4 MiB",
        "backup/other, 2000, would unpack to more than 1024 MiB",
        "backup/volume/zeros, 70000, would unpack to more than 65536 MiB"
    })
    void refusesLargeEntriesByTheirHeader(String name, long mebibytes, String complaint)
            throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setSize(mebibytes << 20);
        var header = new byte[RECORD];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding("UTF-8"), true);
        var file = Files.write(folder.resolve("archive"), header);

        assertThatThrownBy(() -> BackupCheck.here(file, Compression.NONE))
                .hasMessageContaining(complaint);
    }

    @Test
    void countsZerosThatAreTooShortForAHole() throws IOException {
        var entry = new TarArchiveEntry("backup/volume/bomb");
        entry.setSize(2000L << 20);
        var block = new byte[1 << 20];
        entry.writeEntryHeader(block);
        var packed = folder.resolve("packed");
        HostPipe.run(
                List.of("zstd", "-c", Files.write(folder.resolve("block"), block).toString()),
                packed);
        var file = folder.resolve("archive");
        try (var output = Files.newOutputStream(file)) {
            for (var i = 0; i < 1100; i++) {
                Files.copy(packed, output);
            }
        }

        assertThatThrownBy(() -> BackupCheck.here(file, Compression.ZSTD))
                .hasMessageContaining("would unpack to more than 1024 MiB");
    }

    /// Writes empty entries: `NAME`, `NAME -> TARGET` for a symbolic and `NAME => TARGET` for a
    /// hard link.
    private Path archive(String entries) throws IOException {
        var file = folder.resolve("archive");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (var line : entries.split(" ; ", -1)) {
                var words = line.split(" ", -1);
                var entry = new TarArchiveEntry(words[0], true);
                if (words.length > 1) {
                    entry =
                            new TarArchiveEntry(
                                    words[0],
                                    words[1].equals("->")
                                            ? TarConstants.LF_SYMLINK
                                            : TarConstants.LF_LINK,
                                    true);
                    entry.setLinkName(words[2]);
                }
                entry.setModTime(0);
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }
        return file;
    }
}
