package dev.pileus.model.backup.job;

import dev.pileus.base.ShellWords;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One schedule of a cluster on this computer: of its backups, or of tests of backups on it.
///
/// @param folder the location of the store; a text, since the locale may not allow it as a `Path`
/// @param name unique within the cluster, and part of the name of the system's job
/// @param test the further arguments of `backup test`; empty for a schedule of backups
public record BackupSetup(
        String folder,
        BackupScope scope,
        String compression,
        RetentionPolicy retention,
        BackupSchedule schedule,
        Consistency consistency,
        String name,
        Optional<List<String>> test) {
    /// The name of a cluster's first schedule, and of the only one in a journal of version 1.
    public static final String DEFAULT = "default";

    /// Tells the folder from the empty mount point that an unmounted disk leaves.
    private static final String MARKER = ".pileus-backups";

    public BackupSetup {
        Stream.of(folder, scope, compression, retention, schedule).forEach(Objects::requireNonNull);
        consistency = Objects.requireNonNullElse(consistency, Consistency.DEFAULT);
        name = Objects.requireNonNullElse(name, DEFAULT);
        test = test.map(List::copyOf);
        if (!isName(name)) {
            throw new IllegalArgumentException("Not the name of a schedule: " + name);
        }
    }

    /// Returns whether a text can be part of a file name and command line on every system.
    public static boolean isName(String text) {
        return text.matches("[a-z0-9][a-z0-9-]{0,31}");
    }

    public static BackupSetup of(
            Path folder, BackupScope scope, RetentionPolicy retention, BackupSchedule schedule) {
        return of(new BackupSettings(folder, scope, ""), retention, schedule);
    }

    public static BackupSetup of(
            BackupSettings settings, RetentionPolicy retention, BackupSchedule schedule) {
        return new BackupSetup(
                normalize(settings.folder()),
                settings.scope(),
                settings.compression(),
                retention,
                schedule,
                settings.consistency(),
                DEFAULT,
                Optional.empty());
    }

    public static BackupSetup ofTest(
            String folder, List<String> arguments, BackupSchedule schedule) {
        return new BackupSetup(
                normalize(folder),
                BackupScope.EVERYTHING,
                "",
                RetentionPolicy.KEEP_ALL,
                schedule,
                Consistency.DEFAULT,
                "test",
                Optional.of(arguments));
    }

    public BackupSetup named(String other) {
        return new BackupSetup(
                folder, scope, compression, retention, schedule, consistency, other, test);
    }

    public BackupRequest request() {
        return new BackupRequest(settings(), retention);
    }

    public BackupSettings settings() {
        return new BackupSettings(folder, scope, compression, consistency);
    }

    public boolean isTest() {
        return test.isPresent();
    }

    /// Returns the name, and what is done when.
    public Phrase words() {
        return isTest()
                ? Phrase.of(
                        "backupjob.describe.test",
                        name,
                        folder,
                        schedule.words(),
                        test.orElseThrow().stream()
                                .map(word -> " " + ShellWords.quotedIfNeeded(word))
                                .collect(Collectors.joining()))
                : Phrase.of(
                        "backupjob.describe",
                        name,
                        folder,
                        schedule.words(),
                        scope.words(),
                        retention.words(),
                        consistency.mode().id());
    }

    private static String normalize(String store) {
        return ResticLocation.matches(store) ? store : Path.of(store).normalize().toString();
    }

    private Path path() {
        return Path.of(folder);
    }

    /// Returns the age from which a backup is old. Allows for a late start and a long run.
    public Duration maximumAge() {
        return schedule.interval().plusHours(12);
    }

    boolean usesRepository() {
        return ResticLocation.matches(folder);
    }

    void markFolder() {
        if (usesRepository()) {
            return;
        }
        if (!Files.isDirectory(path())) {
            throw new FailedException(Phrase.of("backupjob.folder.missing", folder));
        }
        try {
            if (!isTest()) {
                var exposure = new BackupFolder(path()).exposure();
                if (exposure.isPresent()) {
                    throw new FailedException(exposure.get().sentences());
                }
                OwnerFiles.touch(path().resolve(MARKER));
            }
        } catch (IOException e) {
            throw new FailedException(
                    Phrase.of("backup.folder.unwritable", folder, ArchiveTransfer.reason(e)));
        }
    }

    /// A repository needs no mark, since no run creates one.
    boolean isMarked() {
        return usesRepository() || Files.exists(path().resolve(MARKER));
    }

    /// Fails if the disk of a schedule of backups is not mounted.
    public void requireFolder() {
        if (!isTest() && !isMarked()) {
            throw new FailedException(Phrase.of("backupjob.folder.gone", folder, MARKER));
        }
    }
}
