package dev.pileus.model.backup.store;

import dev.pileus.base.Sha256;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Compares the files of a backup with their checksums. Needs no cluster.
public final class BackupVerifier {
    private static final int BUFFER = 1 << 16;

    private BackupVerifier() {}

    /// Reads all files, sets or clears the mark of damage, and returns the damage found. An
    /// incomplete backup may have none.
    ///
    /// @param progress receives the bytes read so far, and may throw to cancel
    public static List<Phrase> verify(StoredBackup backup, LongConsumer progress) {
        if (backup.state() == StoredBackup.State.PARTIAL
                || backup.state() == StoredBackup.State.ORPHANED) {
            return backup.problems();
        }
        try (var _ = backup.hold()) {
            var current = StoredBackup.read(backup.store(), backup.name());
            var problems = problems(current, progress);
            return current.state() == StoredBackup.State.NEWER
                    ? problems
                    : Stream.concat(problems.stream(), backup.mark(!problems.isEmpty()).stream())
                            .toList();
        }
    }

    private static List<Phrase> problems(StoredBackup current, LongConsumer progress) {
        if (current.manifest().isEmpty()) {
            return current.problems();
        }
        var problems = new ArrayList<Phrase>();
        current.files().checkDescription().ifPresent(problems::add);
        long read = 0;
        for (var item : listed(current.requireManifest())) {
            long before = read;
            verify(current.files(), item, done -> progress.accept(before + done))
                    .ifPresent(problems::add);
            read += item.bytes();
        }
        return List.copyOf(problems);
    }

    /// Reads one archive, and returns its damage if it has any.
    public static Optional<Phrase> verify(
            StoredBackup backup, BackupItem item, LongConsumer progress) {
        return verify(backup.files(), asFile(item), progress);
    }

    static Optional<Phrase> verify(
            BackupFiles files, BackupAttachment item, LongConsumer progress) {
        return files.checkSize(item).or(() -> checkContent(files, item, progress));
    }

    /// Returns all files whose size and checksum a manifest records.
    static List<BackupAttachment> listed(BackupManifest manifest) {
        return Stream.concat(
                        manifest.items().stream().map(BackupVerifier::asFile),
                        manifest.attachments().stream())
                .toList();
    }

    private static BackupAttachment asFile(BackupItem item) {
        return new BackupAttachment(item.file(), item.bytes(), item.sha256());
    }

    private static Optional<Phrase> checkContent(
            BackupFiles files, BackupAttachment item, LongConsumer progress) {
        var digest = Sha256.newDigest();
        try (var input = files.open(item.file())) {
            var buffer = new byte[BUFFER];
            long done = 0;
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                digest.update(buffer, 0, count);
                done += count;
                progress.accept(done);
            }
        } catch (IOException e) {
            return Optional.of(unreadable(files.location() + "/" + item.file(), e));
        }
        return HexFormat.of().formatHex(digest.digest()).equals(item.sha256())
                ? Optional.empty()
                : Optional.of(Phrase.of("backup.file.changed", item.file()));
    }

    /// Describes a failure to read a file or folder.
    public static Phrase unreadable(String path, IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing ->
                    Phrase.of("backup.file.missing", String.valueOf(missing.getFile()));
            case NotDirectoryException _ -> Phrase.of("backup.folder.file", path);
            case AccessDeniedException denied ->
                    Phrase.of("backup.file.denied", String.valueOf(denied.getFile()));
            default -> Phrase.of("backup.file.unreadable", path, ArchiveTransfer.reason(failure));
        };
    }
}
