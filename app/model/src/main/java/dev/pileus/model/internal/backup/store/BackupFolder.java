package dev.pileus.model.internal.backup.store;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.exports.ArchiveTransfer;
import dev.pileus.model.internal.files.WriterLock;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A folder with backups of any clusters, each in a folder of its own. Ignores other entries.
/// Methods block, and throw a [FailedException] with a text for the user.
public record BackupFolder(Path path) {
    public static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT)
                    .withZone(ZoneOffset.UTC);
    public static final String INCOMPLETE = "-incomplete";
    static final String THINNED = "-thinned";
    public static final String PARTIAL = ".partial";
    private static final Pattern NAME =
            Pattern.compile("(\\d{8}T\\d{6}Z)(-incomplete|-thinned(?:-\\d+)?|\\.partial)?");

    /// The right to add and delete backups. The system releases it when the process ends.
    public interface Lock extends AutoCloseable {
        @Override
        void close();
    }

    /// Returns the backups, newest first. Fails if the folder does not exist.
    public List<StoredBackup> list() {
        return stream().toList();
    }

    /// Reads the backups one by one, newest first.
    public Stream<StoredBackup> stream() {
        return named(_ -> true);
    }

    public List<StoredBackup> partial() {
        return named(name -> name.endsWith(PARTIAL)).toList();
    }

    private Stream<StoredBackup> named(Predicate<String> wanted) {
        return entries().stream()
                .filter(entry -> wanted.test(String.valueOf(entry.getFileName())))
                .flatMap(entry -> read(entry).stream());
    }

    /// Returns the backup with an ID or folder name, without regard to the time.
    public StoredBackup read(String id) {
        return read(id, Instant.MAX);
    }

    /// Returns the backup with an ID or folder name. `latest` is the newest that has ended and is
    /// not thinned; one that is dated in the future only if there is no other.
    public StoredBackup read(String id, Instant now) {
        Predicate<String> whole = name -> !name.endsWith(PARTIAL) && !name.contains(THINNED);
        var found =
                id.equals("latest")
                        ? named(whole)
                                .filter(one -> !one.isFuture(now))
                                .findFirst()
                                .or(() -> named(whole).findFirst())
                        : named(name -> name.equals(id) || idOf(name).equals(id))
                                .min(Comparator.comparing(StoredBackup::directory));
        return found.orElseThrow(
                () -> new FailedException(Phrase.of("backup.unknown", path.toString(), id)));
    }

    /// Returns the ID in the name of a backup's folder; an empty text for any other name.
    public static String idOf(String name) {
        var parts = NAME.matcher(name);
        return parts.matches() ? parts.group(1) : "";
    }

    /// Reads the folder of one backup, which may have been copied under another name.
    public static StoredBackup readOne(Path directory) {
        return read(directory)
                .orElseGet(() -> {
                    var found = StoredBackup.read(ID.format(Instant.EPOCH), directory);
                    return StoredBackup.read(ID.format(found.startedAt()), directory);
                });
    }

    /// Takes the lock of an existing folder, or fails at once. It is not reentrant.
    public Lock lock() {
        try {
            var lock = writerLock();
            if (!lock.acquire()) {
                throw new FailedException(Phrase.of("backup.folder.locked", path.toString()));
            }
            return lock::release;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /// Returns whether a run holds the lock; false if that cannot be told.
    public boolean isLocked() {
        try {
            var lock = writerLock();
            boolean free = lock.acquire();
            lock.release();
            return !free;
        } catch (IOException unwritable) {
            return false;
        }
    }

    private WriterLock writerLock() throws IOException {
        return new WriterLock(path.toRealPath().resolve(".pileus.lock"));
    }

    /// Writes the definitions, manifest and checksums of a backup whose archives are in
    /// `directory`.
    public static void describe(
            Path directory, BackupManifest manifest, BackupDefinitions definitions)
            throws IOException {
        var json = Json.mapper().writerWithDefaultPrettyPrinter();
        OwnerFiles.write(
                directory.resolve(BackupDefinitions.FILE),
                json.writeValueAsString(definitions) + "\n");
        OwnerFiles.write(
                directory.resolve(BackupManifest.FILE), json.writeValueAsString(manifest) + "\n");
        ChecksumFile.write(directory, manifest);
    }

    public FailedException unwritable(IOException failure) {
        return new FailedException(
                Phrase.of(
                        "backup.folder.unwritable",
                        path.toString(),
                        ArchiveTransfer.reason(failure)));
    }

    public List<Path> entries() {
        try (var entries = Files.list(path)) {
            return entries.sorted(Comparator.reverseOrder()).toList();
        } catch (IOException e) {
            throw new FailedException(BackupVerifier.unreadable(path, e));
        }
    }

    private static Optional<StoredBackup> read(Path entry) {
        var name = NAME.matcher(String.valueOf(entry.getFileName()));
        if (!name.matches()
                || !isTime(name.group(1))
                || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        return Optional.of(
                PARTIAL.equals(name.group(2))
                        ? new StoredBackup(
                                name.group(1),
                                entry,
                                StoredBackup.State.PARTIAL,
                                Optional.empty(),
                                List.of(Phrase.of("backup.partial")))
                        : StoredBackup.read(name.group(1), entry));
    }

    private static boolean isTime(String id) {
        try {
            var _ = ID.parse(id);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
