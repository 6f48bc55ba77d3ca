package dev.pileus.model.backup.store;

import java.util.Objects;

/// A file of a backup that is not the archive of an instance or volume, such as an image. Its
/// checksum is in the manifest alone, since release 92f43582 takes any further line of `SHA256SUMS`
/// for damage.
///
/// @param file relative to the backup's folder, with `/`
public record BackupAttachment(String file, long bytes, String sha256) {
    public BackupAttachment {
        BackupItem.requireWithinBackup(file);
        Objects.requireNonNull(sha256, "sha256");
    }
}
