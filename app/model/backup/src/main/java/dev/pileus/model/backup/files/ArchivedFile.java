package dev.pileus.model.backup.files;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;

/// One entry of a [FileIndex].
///
/// @param path absolute within the instance or volume, and through no link. A byte that is not
///   UTF-8 is a lone surrogate from U+DC80 on.
/// @param mode the permissions, with the set-ID and sticky bits
/// @param uid as the instance sees it, like `gid`
/// @param target of a `LINK`; for a `MOUNT`, `POOL/VOLUME` or the source on the host
/// @param attributes the names of its extended attributes, which include ACLs and capabilities
public record ArchivedFile(
        String path,
        Type type,
        long size,
        int mode,
        long uid,
        long gid,
        Instant modified,
        String target,
        Set<String> attributes) {
    private static final Set<String> ACL = Set.of("system.posix_acl_access", "SCHILY.acl.access");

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

    /// Returns the mode for a copy that does not get its ACL. The group's bits are then the ACL's
    /// mask, and the ACL may have locked users out, so only the owner gains rights.
    ///
    /// @param present the mode of the file that is overwritten; 0 for a new one
    public int safeMode(int present) {
        return Collections.disjoint(attributes, ACL) ? mode : mode & (07700 | present);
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
