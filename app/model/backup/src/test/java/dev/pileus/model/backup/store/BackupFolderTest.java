package dev.pileus.model.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFolderTest extends BackupStoreContract {
    @TempDir Path folder;

    @Override
    protected BackupStore store() {
        return new BackupFolder(folder.resolve("backups"));
    }

    @Override
    protected void addForeignContent() throws IOException {
        Files.createDirectory(foreign().resolveSibling(""));
        Files.writeString(foreign(), "foreign");
    }

    @Override
    protected void assertForeignContentIsWhole() {
        assertThat(foreign()).hasContent("foreign");
    }

    @Override
    protected void corrupt(StoredFile file) throws IOException {
        var bytes = Files.readAllBytes(Path.of(file.name()));
        bytes[bytes.length / 2] ^= 1;
        Files.write(Path.of(file.name()), bytes);
    }

    @Test
    void tellsABackupWithoutManifestFromAFolderWithStrayDefinitions() throws IOException {
        var backup = Path.of(write(PROD, NOW, "web").location());
        Files.copy(
                backup.resolve(BackupDefinitions.FILE),
                backup.resolveSibling(BackupDefinitions.FILE));
        Files.delete(backup.resolve(BackupManifest.FILE));

        assertThat(store().single()).isEmpty();
        assertThat(new BackupFolder(backup).single())
                .map(StoredBackup::state)
                .hasValue(StoredBackup.State.DAMAGED);
    }

    @Test
    void refusesARepositoryWhosePrefixWasForgotten() throws IOException {
        var repository = new BackupFolder(folder);
        Files.createFile(folder.resolve("config"));
        Files.createDirectory(folder.resolve("snapshots"));
        assertThat(repository.obstacle()).isEmpty();

        Files.createDirectory(folder.resolve("keys"));
        assertThat(repository.obstacle())
                .hasValue(Remark.danger("backup.folder.repository", folder.toString()));

        Files.createDirectory(folder.resolve("20260104T020000Z"));
        assertThat(repository.obstacle()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {BackupManifest.FILE, BackupDefinitions.FILE, ChecksumFile.NAME})
    void listsABackupWithAHugeDescriptionAsDamaged(String name) throws IOException {
        var older = Path.of(write(PROD, NOW, "web").location());
        write(PROD, NOW.plusSeconds(60), "web");
        try (var file = new RandomAccessFile(older.resolve(name).toFile(), "rw")) {
            file.setLength(3L << 30);
        }

        var backups = store().list();

        assertThat(backups)
                .map(StoredBackup::state)
                .containsExactly(StoredBackup.State.COMPLETE, StoredBackup.State.DAMAGED);
        assertThat(backups.getLast().problems().toString()).contains("exports.file.large");
    }

    private Path foreign() {
        return folder.resolve("backups/20270101T000000Z-own/manifest.json");
    }
}
