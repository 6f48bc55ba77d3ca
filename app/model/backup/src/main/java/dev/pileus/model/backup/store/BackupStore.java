package dev.pileus.model.backup.store;

import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A place with backups of any clusters, and perhaps foreign content, which it never touches.
/// Stores are equal if their [#location] is, and are thread-safe. Creating one reads nothing.
///
/// Methods block. They throw a [StoreException] if the store as a whole cannot be used, which says
/// nothing about its data.
public interface BackupStore {
    /// A lock that the system releases when the process ends.
    interface Lock extends AutoCloseable {
        @Override
        void close();
    }

    /// Returns the text that users type and journals record. It holds no secret.
    String location();

    /// Returns the local folder for locks and notes. It may be missing until [#create].
    Path workspace();

    /// Returns whether equal data is stored once. Archives are then written uncompressed, and their
    /// sizes do not tell how much room they take.
    boolean deduplicates();

    /// Returns false if nothing is there yet, and the first backup will create the store.
    boolean exists();

    /// Returns why no backup can be written, as far as that is known without a listing.
    Optional<Remark> obstacle();

    /// Makes the store ready for [#lock] and [#begin], if it is not.
    void create() throws IOException;

    /// Returns the free bytes, if they are known. Takes no noticeable time.
    OptionalLong free();

    /// Lists the [BackupNames] anew, in descending order, which is newest first. This may be slow.
    List<String> names();

    /// Returns the files of a backup, which need not exist. Their sizes and the mark may be those
    /// of this object's last listing, with the changes that it has made since.
    BackupFiles files(String name);

    /// Returns whether a backup that this computer wrote is still there and not marked as damaged.
    /// Is cheap, and needs no password.
    boolean holds(String name);

    /// Returns likewise whether that backup has a file, of that size as far as this can be told.
    boolean holds(String name, String file, long bytes);

    /// Describes the newest few backups of the last listing that are [StoredBackup.State#ORPHANED].
    default List<Phrase> orphans() {
        return List.of();
    }

    /// Reads the results of tests that are stored with the backups of the last listing, by their
    /// location.
    default Map<String, byte[]> testResults() {
        return Map.of();
    }

    /// Removes the drafts of killed runs, and begins one under [BackupNames#nextId]. The caller
    /// holds the [#lock].
    BackupDraft begin(Instant now, BackupManifest.Source cluster) throws IOException;

    /// Deletes and thins backups, so that a kill at any point leaves each whole or gone. A thinned
    /// backup gets a new name and the manifest of [BackupManifest#thinned]. The caller holds the
    /// [#lock].
    ///
    /// @param thinned by name, the [BackupItem#file] of each archive that stays
    /// @param problems receives why a backup could not be thinned, and stays whole
    /// @return how many were thinned; empty if nothing has changed because of a [ReaderLock]
    OptionalInt remove(
            List<String> deleted, Map<String, Set<String>> thinned, Consumer<Remark> problems)
            throws IOException;

    /// Returns whether a [#remove] has not been followed by a whole [#sweep].
    boolean isSweepDue();

    /// Frees the room of what was removed, also by a killed run, and returns what users should know
    /// of that. The caller holds the [#lock].
    List<Remark> sweep() throws IOException;

    /// Lists the backups, and reads them one by one, newest first.
    default Stream<StoredBackup> stream() {
        return names().stream().map(name -> StoredBackup.read(this, name));
    }

    /// Returns the backups, newest first.
    default List<StoredBackup> list() {
        return stream().toList();
    }

    /// Returns the backup with an ID or name, without regard to the time.
    default StoredBackup read(String id) {
        return read(id, Instant.MAX);
    }

    /// Returns the backup with an ID or name. `latest` is the newest that has ended and is not
    /// thinned; one that is dated in the future only if there is no other.
    default StoredBackup read(String id, Instant now) {
        var names = names();
        var whole = names.stream().filter(BackupNames::isWhole).toList();
        var found =
                id.equals("latest")
                        ? whole.stream()
                                .map(name -> StoredBackup.read(this, name))
                                .filter(one -> !one.isFuture(now))
                                .findFirst()
                                .or(() ->
                                        whole.stream()
                                                .findFirst()
                                                .map(name -> StoredBackup.read(this, name)))
                        : names.reversed().stream()
                                .filter(name ->
                                        name.equals(id) || BackupNames.idOf(name).equals(id))
                                .findFirst()
                                .map(name -> StoredBackup.read(this, name));
        return found.orElseThrow(
                () -> new FailedException(Phrase.of("backup.unknown", location(), id)));
    }

    /// Returns the backup that the location names, if that is a single one instead of a store.
    default Optional<StoredBackup> single() {
        return Optional.empty();
    }

    /// Takes the right to add and delete backups, or fails at once. It is not reentrant.
    default Lock lock() {
        try {
            var lock = writerLock();
            if (!lock.acquire()) {
                throw new StoreException(Phrase.of("backup.folder.locked", location()));
            }
            return lock::close;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /// Returns whether a run holds the lock; false if that cannot be told.
    default boolean isLocked() {
        try {
            var lock = writerLock();
            boolean free = lock.acquire();
            lock.close();
            return !free;
        } catch (IOException unwritable) {
            return false;
        }
    }

    private WriterLock writerLock() throws IOException {
        return new WriterLock(workspace().toRealPath().resolve(".pileus.lock"));
    }

    /// Keeps [#remove] from changing anything until the result is closed.
    default Lock hold() {
        return ReaderLock.hold(workspace());
    }

    /// Returns the failure for users that stands for a failed write.
    default FailedException unwritable(IOException failure) {
        return new FailedException(
                Phrase.of("backup.folder.unwritable", location(), ArchiveTransfer.reason(failure)));
    }
}
