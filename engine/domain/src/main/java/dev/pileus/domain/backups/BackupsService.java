package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.Backup;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.NewBackup;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.backups.BackupOwner.Work;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Manages stored backups. Each stays on the member that wrote it, and belongs to its instance or
/// volume through renames and moves. Errors are thrown as [ApiException]. Thread-safe.
public final class BackupsService {
    private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[^\\p{C}\\p{Z}/\\\\%]+");

    private final Database database;
    private final ThisMember here;
    private final Archives archives;
    private final ExportService exports;
    private final OperationsService operations;
    private final EventHub events;
    private final InstantSource time;
    private final Supplier<UUID> ids;

    /// The file names of the backup archives that this member is writing.
    private final Set<String> writing = ConcurrentHashMap.newKeySet();

    public BackupsService(
            Database database,
            ThisMember here,
            Archives archives,
            ExportService exports,
            OperationsService operations,
            EventHub events,
            InstantSource time,
            Supplier<UUID> ids) {
        this.database = database;
        this.here = here;
        this.archives = archives;
        this.exports = exports;
        this.operations = operations;
        this.events = events;
        this.time = time;
        this.ids = ids;
    }

    /// Returns the complete backups, oldest first.
    public List<Backup> list(BackupOwner owner) {
        return database.read(reader -> BackupsRepository.of(reader, owner)).stream()
                .filter(BackupRecord::whole)
                .map(BackupRecord::shown)
                .toList();
    }

    /// Returns the named backup.
    ///
    /// @throws ApiException 404 if it does not exist, 400 if it is still being written
    public BackupRecord find(BackupOwner owner, String name) {
        return database.read(reader -> known(reader, owner, name));
    }

    public boolean isHere(BackupRecord backup) {
        return backup.member() == here.id();
    }

    /// Returns the path of a backup's archive on this member, and publishes the lifecycle event for
    /// its retrieval.
    public Path retrieve(BackupOwner owner, BackupRecord backup) {
        events.publish(owner.event("retrieved", backup.name()));
        return archives.path(backup.file());
    }

    /// Starts an operation that stores a backup of an instance or volume of this member.
    ///
    /// @throws ApiException 400 for an invalid request, 403 if the project forbids backups, 409 if
    ///   the name is taken
    public Operation creating(BackupOwner owner, NewBackup wanted) {
        if (!wanted.name().isEmpty()) {
            checkName(wanted.name());
        }
        var export = exports.prepare(owner, wanted);
        var file = ids.get().toString();
        writing.add(file);
        try {
            var name = reserve(owner, file, wanted);
            return operations.start(
                    owner.task(Work.CREATE, progress -> write(owner, name, file, export, progress))
                            // Lists the backup as `/1.0/backups/NAME`, the only URL form from which
                            // the clients of all releases read its name.
                            .about("backups", Urls.of("backups", name))
                            .canBeCancelled());
        } catch (RuntimeException e) {
            // Unmarks the backup's archive as being written, since the operation did not start. The
            // next clean-up then removes the unfinished backup's row.
            writing.remove(file);
            throw e;
        }
    }

    private String reserve(BackupOwner owner, String file, NewBackup wanted) {
        return database.decide(reader -> {
            var name =
                    wanted.name().isEmpty()
                            ? nextName(BackupsRepository.of(reader, owner))
                            : wanted.name();
            requireFree(reader, owner, name);
            return new Decision<>(
                    BackupsRepository.insert(owner, here.id(), file, name, wanted, time.instant()),
                    name);
        });
    }

    private static String nextName(List<BackupRecord> present) {
        var last =
                present.stream()
                        .map(BackupRecord::name)
                        .filter(name -> name.matches("backup\\d{1,18}"))
                        .mapToLong(name -> Long.parseLong(name.substring("backup".length())))
                        .max();
        return "backup" + (last.orElse(-1) + 1);
    }

    private void write(
            BackupOwner owner,
            String name,
            String file,
            ExportService.Export export,
            Progress progress)
            throws InterruptedException {
        try {
            try {
                archives.store(file, output -> export.writeTo(output, progress));
                progress.refuseCancellation();
            } catch (RuntimeException | InterruptedException e) {
                archives.delete(file);
                database.change(_ -> BackupsRepository.delete(file));
                throw e;
            }
            database.change(_ -> BackupsRepository.complete(file));
        } finally {
            writing.remove(file);
        }
        events.publish(owner.event("created", name));
    }

    /// Starts an operation that renames a backup.
    ///
    /// @throws ApiException 400 if the new name is invalid, 409 if it is taken
    public Operation renaming(BackupOwner owner, String name, String newName) {
        checkName(newName);
        Function<Reader, Batch> rename =
                reader -> {
                    var backup = known(reader, owner, name);
                    requireFree(reader, owner, newName);
                    return BackupsRepository.rename(backup, newName);
                };
        var _ = database.read(rename::apply);
        return operations.start(
                owner.task(
                        Work.RENAME,
                        _ -> {
                            database.change(rename);
                            events.publish(owner.event("renamed", newName).with("old_name", name));
                        }));
    }

    /// Starts an operation that deletes a backup. If another member stores the archive, that
    /// member's next clean-up deletes the file.
    public Operation deleting(BackupOwner owner, String name) {
        var backup = find(owner, name);
        return operations.start(
                owner.task(
                        Work.DELETE,
                        _ -> {
                            database.change(_ -> BackupsRepository.discard(backup.file(), true));
                            deleteDiscarded();
                            events.publish(owner.event("deleted", name));
                        }));
    }

    /// Deletes this member's backups that have expired, were never finished, or have lost their
    /// instance or volume.
    public void cleanUp() {
        for (var backup : database.read(reader -> BackupsRepository.on(reader, here.id()))) {
            var end = backup.shown().expiresAt();
            if (!backup.whole() && !writing.contains(backup.file())) {
                database.change(_ -> BackupsRepository.discard(backup.file(), false));
            } else if (backup.whole()
                    && !end.equals(InstanceSnapshot.NEVER)
                    && end.isBefore(time.instant())) {
                var owner =
                        database.read(reader ->
                                BackupsRepository.owner(reader, backup, here.isClustered()));
                database.change(_ -> BackupsRepository.discard(backup.file(), true));
                owner.ifPresent(found -> events.publish(found.event("deleted", backup.name())));
            }
        }
        deleteDiscarded();
    }

    private void deleteDiscarded() {
        for (var backup : database.read(reader -> BackupsRepository.discarded(reader, here.id()))) {
            if (!writing.contains(backup.file())) {
                archives.delete(backup.file());
                database.change(_ -> BackupsRepository.delete(backup.file()));
            }
        }
    }

    private static BackupRecord known(Reader reader, BackupOwner owner, String name) {
        var backup =
                BackupsRepository.of(reader, owner).stream()
                        .filter(found -> found.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new ApiException(404, "Backup not found"));
        if (!backup.whole()) {
            throw new ApiException(400, "The backup is still being made");
        }
        return backup;
    }

    private static void requireFree(Reader reader, BackupOwner owner, String name) {
        if (BackupsRepository.of(reader, owner).stream()
                .anyMatch(found -> found.name().equals(name))) {
            throw new ApiException(409, "Backup \"%s\" already exists".formatted(name));
        }
    }

    private static void checkName(String name) {
        Urls.requireShort(name);
        if (!NAME.matcher(name).matches()) {
            throw new ApiException(
                    400,
                    name.contains("/")
                            ? "Backup names may not contain slashes"
                            : "Invalid backup name");
        }
    }
}
