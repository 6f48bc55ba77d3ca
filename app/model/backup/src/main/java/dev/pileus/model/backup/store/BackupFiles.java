package dev.pileus.model.backup.store;

import dev.pileus.base.LimitedInput;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/// The files of one backup in a [BackupStore], by their relative paths. [StoredBackup#read] tells
/// the backup's state from them, alike for all stores.
///
/// In reading, an [IOException] means that the data is damaged or missing, and can get the backup
/// marked. Every other fault is a [StoreException].
public interface BackupFiles {
    /// The limit in bytes for a file that is read whole, as for a server's list of instances.
    int DESCRIPTION_LIMIT = 256 << 20;

    /// Returns how messages and lists name the backup.
    String location();

    /// Opens an archive, an attachment, or one of the files of [BackupManifest#describe]. The
    /// stream throws if it cannot deliver the whole file, and may be closed before its end.
    InputStream open(String file) throws IOException;

    default byte[] readAll(String file) throws IOException {
        try (var input = new LimitedInput(open(file), DESCRIPTION_LIMIT)) {
            return input.readAllBytes();
        }
    }

    /// Returns the damage if a file is missing or lacks its recorded size. Does not read it.
    Optional<Phrase> checkSize(BackupAttachment file);

    /// Returns the damage of stored files that [#open] serves from a cache.
    default Optional<Phrase> checkDescription() {
        return Optional.empty();
    }

    /// Describes the archives of a backup that has no manifest and is not known to be a draft.
    default Optional<Phrase> orphans() {
        return Optional.empty();
    }

    /// Stores results for [BackupStore#testResults]. Does nothing in a store that is its own
    /// workspace, or if the backup is gone.
    default void addTestResults(byte[] content) throws IOException {}

    /// Returns whether the backup carries the mark by which lists, retention and Health know of a
    /// failed verification without reading the archives.
    boolean isMarked();

    /// Sets or clears that mark. Does nothing if the backup is gone.
    void mark(boolean damaged) throws IOException;
}
