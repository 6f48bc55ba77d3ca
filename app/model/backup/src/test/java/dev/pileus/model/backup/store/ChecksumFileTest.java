package dev.pileus.model.backup.store;

import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static dev.pileus.model.backup.retention.ArchiveFixture.write;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChecksumFileTest {
    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"manifest.json", "definitions.json", "SHA256SUMS"})
    void aFileThatWindowsHasSavedAgainIsNamedAndStaysUsable(String name) throws IOException {
        var file = Path.of(write(folder, 1, "web").location()).resolve(name);
        var text = Files.readString(file).replace("\r", "");
        var crlf = text.replace("\n", "\r\n");

        for (var saved :
                List.of(
                        crlf.getBytes(UTF_8),
                        ("\uFEFF" + text).getBytes(UTF_8),
                        ("\uFEFF" + crlf.strip()).getBytes(UTF_8),
                        ("\uFEFF" + crlf).getBytes(UTF_16LE))) {
            Files.write(file, saved);

            assertThat(read().isComplete()).isTrue();
            assertThat(read().definitions().pools()).isEmpty();
            assertThat(BackupVerifier.verify(read(), _ -> {})).isEmpty();
            assertThat(ENGLISH.text(read().remarks().get(1).sentences()))
                    .contains("CRLF", "byte order mark", name);
        }
    }

    @ParameterizedTest
    @CsvSource({"manifest.json,incus", "definitions.json,pools", "SHA256SUMS,web"})
    void anyOtherChangeIsStillDamage(String name, String word) throws IOException {
        var file = Path.of(write(folder, 1, "web").location()).resolve(name);

        Files.writeString(
                file, Files.readString(file).replace("\n", "\r\n").replace(word, "other"));

        assertThat(read().problems())
                .map(ENGLISH::text)
                .containsExactly(name + " does not match its checksum.");
    }

    @Test
    void aBackupFromWindowsSurvivesTheLossOfItsCarriageReturns() throws IOException {
        var backup = write(folder, 1, "web");
        var file = Path.of(backup.location()).resolve(BackupManifest.FILE);
        var text = Files.readString(file).replace("\r", "");
        Files.writeString(file, text.strip().replace("\n", "\r\n") + "\n");
        Files.write(
                file.resolveSibling(ChecksumFile.NAME),
                ChecksumFile.of(
                        backup.requireManifest(),
                        Files.readAllBytes(file),
                        backup.files().readAll(BackupDefinitions.FILE)));
        assertThat(read().resaved()).isEmpty();

        Files.writeString(file, text);

        assertThat(read().resaved()).containsExactly(BackupManifest.FILE);
    }

    @Test
    void verifiesAttachmentsAndThinningDropsThem() throws IOException {
        var backup = write(folder, 1, "web", "db");
        var plain = backup.manifest().orElseThrow();
        var image = Files.writeString(Path.of(backup.location()).resolve("image.tar"), "image");
        var attached =
                List.of(new BackupAttachment("image.tar", 5, Sha256.hex("image".getBytes(UTF_8))));
        BackupFolder.describe(
                Path.of(backup.location()),
                new BackupManifest(
                        1,
                        plain.startedAt(),
                        plain.finishedAt(),
                        plain.cluster(),
                        plain.scope(),
                        plain.items(),
                        List.of(),
                        attached),
                backup.definitions());
        var draft =
                ThinnedDraft.write(
                        new BackupFolder(folder),
                        backup.name(),
                        Set.of(backup.items().getFirst().file()));
        assertThat(BackupFolder.readOne(draft.directory()).state())
                .isEqualTo(StoredBackup.State.THINNED);

        Files.writeString(image, "short!");
        assertThat(read().state()).isEqualTo(StoredBackup.State.DAMAGED);
        Files.writeString(image, "IMAGE");
        assertThat(BackupVerifier.verify(read(), _ -> {}))
                .map(ENGLISH::text)
                .containsExactly("image.tar does not match its checksum.");
    }

    private StoredBackup read() {
        return new BackupFolder(folder).read("latest");
    }
}
