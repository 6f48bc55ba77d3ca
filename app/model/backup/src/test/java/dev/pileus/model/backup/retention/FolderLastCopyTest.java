package dev.pileus.model.backup.retention;

import dev.pileus.base.DirectoryTree;
import dev.pileus.model.backup.store.BackupDeletion;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.store.ThinnedDraft;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderLastCopyTest extends LastCopyProperty {
    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noOrderOfStepsLosesALastCopy(long seed, @TempDir Path configuration) throws IOException {
        check(seed, 80, configuration);
    }

    @Override
    BackupFolder store() {
        return new BackupFolder(folder);
    }

    @Override
    Set<Archive> archives() throws IOException {
        var pattern = Pattern.compile("(\\w{16})[^.]*/instances/default/(\\w+)\\.tar\\.gz");
        try (var files = Files.walk(folder)) {
            return files.filter(FolderLastCopyTest::isIntact)
                    .map(file -> pattern.matcher(folder.relativize(file).toString()))
                    .filter(Matcher::matches)
                    .map(path -> new Archive(path.group(2), path.group(1)))
                    .collect(Collectors.toSet());
        }
    }

    private static boolean isIntact(Path file) {
        try {
            return Files.isRegularFile(file)
                    && Files.readString(file).equals(ArchiveFixture.CONTENT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes a backup, its manifest or its archives, or changes an archive of the newest one.
    @Override
    void deleteAsUser(Random random) throws IOException {
        var names = store().names();
        var newest = store().stream().filter(StoredBackup::isComplete).findFirst();
        if (newest.isPresent() && random.nextBoolean()) {
            var file = newest.get().file(newest.get().items().getFirst());
            Files.writeString(Path.of(file.name()), "x".repeat(ArchiveFixture.CONTENT.length()));
        } else if (!names.isEmpty()) {
            var part = List.of("", BackupManifest.FILE, "instances").get(random.nextInt(3));
            DirectoryTree.delete(
                    folder.resolve(names.get(random.nextInt(names.size()))).resolve(part));
        }
    }

    /// Takes the first few of the steps of [BackupFolder#remove] for each backup.
    @Override
    void killPrune(Retention retention, Random random) throws IOException {
        store().sweep();
        for (var decision : retention.decide((_, _) -> {})) {
            var name = decision.backup().name();
            int steps = random.nextInt(3);
            if (decision.isThinned()) {
                var draft = ThinnedDraft.write(store(), name, decision.remainingFiles());
                if (steps > 0) {
                    draft.publish();
                }
            }
            if (decision.removes() && steps > 1) {
                BackupDeletion.retire(folder.resolve(name));
            }
        }
    }
}
