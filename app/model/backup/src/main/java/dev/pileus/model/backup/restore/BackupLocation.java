package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupStore;
import java.io.File;
import java.nio.file.Path;

/// Names the backups to read.
///
/// @param folder the location of a store, or the folder of one backup
/// @param id may be empty, or `latest` for the newest that has ended
/// @param cluster the connection name or the beginning of the fingerprint; may be empty if the
///   folder has one cluster
public record BackupLocation(String folder, String id, String cluster) {
    public BackupLocation(Path folder, String id, String cluster) {
        this(folder.toAbsolutePath().toString(), id, cluster);
    }

    public static BackupLocation of(Path backup) {
        return new BackupLocation(backup, "", "");
    }

    /// Names one backup. A folder is named itself, since it may have been copied under any name.
    public static BackupLocation of(BackupStore store, String name) {
        return store instanceof BackupFolder
                ? new BackupLocation(store.files(name).location(), "", "")
                : new BackupLocation(store.location(), name, "");
    }

    /// Returns the ID, or else the last part of the location.
    public String name() {
        return id.isEmpty() ? new File(folder).getName() : id;
    }
}
