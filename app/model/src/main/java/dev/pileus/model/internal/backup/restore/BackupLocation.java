package dev.pileus.model.internal.backup.restore;

import java.nio.file.Path;

/// Names the backups to read.
///
/// @param folder of backups, or of one
/// @param id may be empty, or `latest` for the newest that has ended
/// @param cluster the connection name or the beginning of the fingerprint; may be empty if the
///   folder has one cluster
public record BackupLocation(Path folder, String id, String cluster) {
    public BackupLocation {
        folder = folder.toAbsolutePath();
    }

    public static BackupLocation of(Path backup) {
        return new BackupLocation(backup, "", "");
    }

    /// Returns the ID, or else the name of the folder.
    public String name() {
        return id.isEmpty() ? String.valueOf(folder.getFileName()) : id;
    }
}
