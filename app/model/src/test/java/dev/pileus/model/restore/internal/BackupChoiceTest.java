package dev.pileus.model.restore.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.internal.BackupFolder;
import dev.pileus.model.backup.internal.BackupOmission;
import dev.pileus.model.backup.internal.BackupScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupChoiceTest {
    private static final String OLDER = "20260101T000000Z";
    private static final String NEWER = "20260102T000000Z";

    @TempDir Path folder;
    private final SampleBackup sample = new SampleBackup();

    @Test
    void namesTheNewerBackupsThatItPassesOver() throws IOException {
        write(OLDER);
        sample.scope = new BackupScope(List.of("shop"), List.of());
        write(NEWER);
        sample.omissions.add(new BackupOmission(BackupOmission.Reason.UNREACHABLE, "m2", ""));
        write("20260103T000000Z-incomplete");

        assertThat(choose("", "").backup().id()).isEqualTo(OLDER);
        assertThat(choose("", "").notices()).hasSize(2);
        assertThat(choose("20260103T000000Z", "").backup().isComplete()).isFalse();
        assertThat(BackupChoice.of(folder, "", "", RestoreSelection.project("shop")).backup().id())
                .isEqualTo(NEWER);
    }

    @Test
    void neverTakesANarrowBackupInPlaceOfAnIncompleteOne() throws IOException {
        sample.scope = new BackupScope(List.of("shop"), List.of());
        write(OLDER);
        sample.scope = BackupScope.EVERYTHING;
        sample.omissions.add(new BackupOmission(BackupOmission.Reason.UNREACHABLE, "m2", ""));
        write(NEWER + "-incomplete");

        assertThatThrownBy(() -> choose("", ""))
                .hasMessageContainingAll("restore.choice.flawed", NEWER);
        assertThat(choose("latest", "").backup().id()).isEqualTo(NEWER);
    }

    @Test
    void needsAChoiceBetweenClusters() throws IOException {
        write(OLDER);
        sample.cluster = "new";
        write(NEWER);

        assertThatThrownBy(() -> choose("", "")).hasMessageContaining("restore.choice.clusters");
        assertThat(choose("", "old").backup().id()).isEqualTo(OLDER);
        assertThat(choose("", "oldoldoldold").backup().id()).isEqualTo(OLDER);
        assertThatThrownBy(() -> choose(NEWER, "old")).hasMessageContaining("backup.unknown");
    }

    @Test
    void readsOneBackupUnderAnyName() throws IOException {
        write("from tape");

        assertThat(
                        BackupChoice.of(
                                        folder.resolve("from tape"),
                                        "",
                                        "",
                                        RestoreSelection.EVERYTHING)
                                .backup()
                                .isComplete())
                .isTrue();
        assertThatThrownBy(() -> choose("", "")).hasMessageContaining("restore.choice.none");
    }

    private BackupChoice choose(String id, String cluster) {
        return BackupChoice.of(folder, id, cluster, RestoreSelection.EVERYTHING);
    }

    private void write(String name) throws IOException {
        BackupFolder.describe(
                Files.createDirectory(folder.resolve(name)),
                sample.manifest(),
                sample.definitions());
    }
}
