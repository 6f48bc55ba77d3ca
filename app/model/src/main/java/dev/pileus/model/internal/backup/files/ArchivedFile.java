package dev.pileus.model.internal.backup.files;

import java.time.Instant;

/// One entry of a [FileIndex].
///
/// @param path absolute within the instance or volume, and through no link. A byte that is not
///   UTF-8 is a lone surrogate from U+DC80 on.
/// @param mode the permissions, with the set-ID and sticky bits
/// @param uid as the instance sees it, like `gid`
/// @param target of a `LINK`; for a `MOUNT`, `POOL/VOLUME` or the source on the host
/// @param hasAttributes whether it has extended attributes, ACLs or capabilities
public record ArchivedFile(
        String path,
        Type type,
        long size,
        int mode,
        long uid,
        long gid,
        Instant modified,
        String target,
        boolean hasAttributes) {
    /// The kinds of entry. A hard link has that of its file.
    public enum Type {
        FOLDER,
        FILE,
        LINK,
        /// An attached disk, whose files the archive does not hold.
        MOUNT,
        /// A device, a pipe, or a hard link to something that is no file of the instance or volume.
        SPECIAL
    }

    /// Returns the last part of the path; empty for the root.
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Returns the path of the folder that holds it.
    public String folder() {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
