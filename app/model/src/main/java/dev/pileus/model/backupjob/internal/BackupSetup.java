package dev.pileus.model.backupjob.internal;

import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.BackupSettings;
import dev.pileus.model.backup.internal.OwnerFiles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.exports.internal.ArchiveTransfer;
import dev.pileus.model.retention.internal.RetentionPolicy;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/// How a cluster is backed up from this computer.
///
/// @param folder an absolute path; a text, since the locale may not allow it as a `Path`
public record BackupSetup(
        String folder,
        BackupScope scope,
        String compression,
        RetentionPolicy retention,
        BackupSchedule schedule) {
    /// Tells the folder from the empty mount point that an unmounted disk leaves.
    private static final String MARKER = ".pileus-backups";

    public BackupSetup {
        Stream.of(folder, scope, compression, retention, schedule).forEach(Objects::requireNonNull);
    }

    public static BackupSetup of(
            Path folder, BackupScope scope, RetentionPolicy retention, BackupSchedule schedule) {
        return of(new BackupSettings(folder, scope, ""), retention, schedule);
    }

    public static BackupSetup of(
            BackupSettings settings, RetentionPolicy retention, BackupSchedule schedule) {
        return new BackupSetup(
                settings.folder().normalize().toString(),
                settings.scope(),
                settings.compression(),
                retention,
                schedule);
    }

    public BackupSettings settings() {
        return new BackupSettings(path(), scope, compression);
    }

    BackupSetup compressedLike(BackupSetup other) {
        return new BackupSetup(folder, scope, other.compression, retention, schedule);
    }

    public Path path() {
        return Path.of(folder);
    }

    /// Returns the age from which a backup is old. Allows for a late start and a long run.
    public Duration maximumAge() {
        return schedule.interval().plusHours(12);
    }

    void markFolder() {
        if (!Files.isDirectory(path())) {
            throw new FailedException(Phrase.of("backupjob.folder.missing", folder));
        }
        try {
            OwnerFiles.touch(path().resolve(MARKER));
        } catch (IOException e) {
            throw new FailedException(
                    Phrase.of("backup.folder.unwritable", folder, ArchiveTransfer.reason(e)));
        }
    }

    void requireFolder() {
        if (!Files.exists(path().resolve(MARKER))) {
            throw new FailedException(Phrase.of("backupjob.folder.gone", folder, MARKER));
        }
    }
}
