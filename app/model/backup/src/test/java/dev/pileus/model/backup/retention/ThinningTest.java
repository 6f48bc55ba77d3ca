package dev.pileus.model.backup.retention;

import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static dev.pileus.model.backup.retention.ArchiveFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.backup.store.BackupDeletion;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.store.ThinnedDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThinningTest {
    @TempDir Path folder;

    @Test
    void keepsOnlyADeletedInstanceAndItsVolume() throws IOException {
        write(folder, 1, "web", "vol");
        var old = write(folder, 2, "web", "app", "vol", "vol2:x", "tmp");
        write(folder, 0, "web", "vol", "vol2:x");

        assertThat(prune()).contains("Deleted 1 backup, and kept 2.", "Thinned 1 backup");

        var thinned = new BackupFolder(folder).read(old.id());
        assertThat(Path.of(thinned.location())).hasFileName(old.id() + "-thinned");
        assertThat(thinned.state()).isEqualTo(StoredBackup.State.THINNED);
        assertThat(thinned.items())
                .containsExactly(ArchiveFixture.item("app"), ArchiveFixture.item("vol"));
        assertThat(BackupVerifier.verify(thinned, _ -> {})).isEmpty();
        assertThat(thinned.remarks())
                .map(one -> ENGLISH.text(one.headline()))
                .contains(
                        "Removed by retention: default/web, default/vol2 (pool local), default/tmp.");
        assertThat(folder).isDirectoryNotContaining("glob:**.{deleted,thinning}");
        assertThat(prune()).contains("Deleted no backup").doesNotContain("Thinned");
    }

    @Test
    void anEphemeralInstanceEachNightKeepsNothing() throws IOException {
        for (int night = 1; night <= 5; night++) {
            write(folder, 24 * night, "web", "tmp:" + night);
        }

        assertThat(prune()).contains("Deleted 4 backups, and kept 1.");
    }

    @Test
    void thinsAgainAndFinallyDeletesWhenInstancesReturn() throws IOException {
        write(folder, 3, "web");
        write(folder, 4, "web", "a", "b");
        prune();
        write(folder, 2, "web", "a");
        prune();
        assertThat(contents()).containsExactly("complete [web, a]", "thinned [b]");

        write(folder, 1, "web", "a", "b");
        prune();
        assertThat(contents()).containsExactly("complete [web, a, b]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"writing", "written", "published", "retired", "deleting"})
    void theNextRunFinishesWhatAKillHasLeft(String step) throws IOException {
        write(folder, 1, "web");
        var old = write(folder, 2, "web", "gone");
        var draft =
                ThinnedDraft.write(
                        new BackupFolder(folder),
                        old.name(),
                        Set.of(ArchiveFixture.item("gone").file()));
        if (step.equals("writing")) {
            Files.writeString(draft.directory().resolve(BackupManifest.FILE), "{");
        } else if (!step.equals("written")) {
            draft.publish();
        }
        if (step.equals("retired") || step.equals("deleting")) {
            BackupDeletion.retire(Path.of(old.location()));
        }
        if (step.equals("deleting")) {
            Files.delete(Path.of(old.location() + ".deleted", ArchiveFixture.item("gone").file()));
        }
        assertThat(new BackupFolder(folder).list())
                .allMatch(one -> BackupVerifier.verify(one, _ -> {}).isEmpty());
        assertThat(new BackupFolder(folder).read(old.id()).items())
                .contains(ArchiveFixture.item("gone"));

        prune();

        assertThat(contents()).containsExactly("complete [web]", "thinned [gone]");
        assertThat(folder).isDirectoryNotContaining("glob:**.{deleted,thinning}");
    }

    @Test
    void leavesForeignFilesInTheDraftOfAKilledThinning() throws IOException {
        var backup = write(folder, 1, "web", "db");
        var draft =
                ThinnedDraft.write(
                        new BackupFolder(folder),
                        backup.name(),
                        Set.of(ArchiveFixture.item("db").file()));
        var notes = Files.writeString(draft.directory().resolve("notes.txt"), "mine");
        assertThat(backup.store().isSweepDue()).isTrue();

        prune();

        assertThat(BackupFolder.entries(draft.directory())).containsExactly(notes);
    }

    @Test
    void thinsNothingWhileTheFolderIsRead() throws IOException {
        write(folder, 1, "web");

        try (var _ = write(folder, 2, "web", "gone").hold()) {
            assertThat(prune()).contains("is reading the folder").doesNotContain("Thinned");
        }

        assertThat(contents()).containsExactly("complete [web]", "complete [web, gone]");
        assertThat(folder).isDirectoryNotContaining("glob:**.thinning");
    }

    @Test
    void aDamagedLastCopyGivesItsPlaceToTheOneBefore() throws IOException {
        write(folder, 1, "web");
        ArchiveFixture.flip(write(folder, 2, "gone", "web"));
        write(folder, 3, "gone", "web");

        prune();

        assertThat(contents())
                .containsExactly("complete [web]", "damaged [gone, web]", "thinned [gone]");
    }

    @Test
    void aBackupOfTheFutureIsNotTheLatestAndReplacesNoCopy() throws IOException {
        write(folder, -500, "web", "gone");
        var good = write(folder, 1, "web");
        write(folder, 2, "web", "gone");

        prune();

        assertThat(contents())
                .containsExactly("complete [web, gone]", "complete [web]", "thinned [gone]");
        assertThat(new BackupFolder(folder).read("latest", ArchiveFixture.NOW).id())
                .isEqualTo(good.id());
    }

    @Test
    void copiesAnArchiveThatCannotBeLinked() throws IOException {
        var old = write(folder, 2, "web", "gone");
        var gone = ArchiveFixture.item("gone");
        // A file in the way makes the link fail, as a file system without links does.
        var taken = folder.resolve(old.id() + ".thinning").resolve(gone.file());
        Files.createDirectories(DurableFiles.directory(taken));
        Files.writeString(taken, "in the way");

        ThinnedDraft.write(new BackupFolder(folder), old.name(), Set.of(gone.file()));

        assertThat(taken).hasSameBinaryContentAs(Path.of(old.file(gone).name()));
        assertThat(Files.isSameFile(taken, Path.of(old.file(gone).name()))).isFalse();
    }

    private List<String> contents() {
        return new BackupFolder(folder)
                .stream()
                        .map(one ->
                                one.state().id()
                                        + " "
                                        + one.items().stream().map(BackupItem::name).toList())
                        .toList();
    }

    private String prune() {
        var retention =
                new Retention(
                        new BackupFolder(folder),
                        folder,
                        new RetentionPolicy(1, 0, 0, 0),
                        ArchiveFixture.CLOCK,
                        _ -> Optional.of("prod"));
        return retention.delete(retention.decide((_, _) -> {})).stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
