package dev.pileus.model.files;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;

/// Keeps secrets from other users in a folder that the user has chosen. CIFS and exFAT accept any
/// mode and apply that of the mount, so permissions are read back before content is written.
public final class PrivateFiles {
    private PrivateFiles() {}

    /// Other users could read a file that was created for its owner alone.
    public static final class ExposedException extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean posix;

        private ExposedException(Path path) {
            super("Other users could read " + path);
            posix = DurableFiles.isPosix(path);
        }

        /// Returns the cause and the remedy.
        public Phrase words() {
            return Phrase.of(posix ? "exports.file.exposed" : "exports.file.exposed.windows");
        }
    }

    /// Tries with an empty file whether a folder can hold private ones.
    ///
    /// @throws ExposedException if it cannot
    public static void check(Path folder) throws IOException {
        var probe = Files.createTempFile(folder, ".pileus-", ".probe");
        try {
            protect(probe);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /// Prepares a new, empty file or folder for secrets. It must have been created with a private
    /// mode, or in such a folder. On Windows it gets an ACL, which a folder's files inherit.
    ///
    /// @throws ExposedException if other users could still read the file, or those in the folder
    public static void protect(Path created) throws IOException {
        restrictAcl(created);
        if (DurableFiles.isPosix(created) && Files.isDirectory(created)) {
            check(created);
        } else if (DurableFiles.isPosix(created) ? hasOpenMode(created) : hasOpenAcl(created)) {
            throw new ExposedException(created);
        }
    }

    /// Replaces a file by a private one with this text.
    public static void write(Path file, String text) throws IOException {
        var draft = Files.createTempFile(DurableFiles.directory(file), ".", ".new");
        try {
            protect(draft);
            Files.write(draft, text.getBytes(StandardCharsets.UTF_8));
            DurableFiles.publish(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /// Leaves only the owner in an ACL of Windows, if the drive has ACLs and allows the change.
    public static void restrictAcl(Path path) throws IOException {
        if (!hasAcls(path)) {
            return;
        }
        var view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        var inherited = Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
        var entry =
                AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(view.getOwner())
                        .setPermissions(AclEntryPermission.values())
                        .setFlags(Files.isDirectory(path) ? inherited : Set.of());
        try {
            view.setAcl(List.of(entry.build()));
        } catch (AccessDeniedException _) {
            // A share may forbid the change, and have a private ACL already.
        }
    }

    private static boolean hasAcls(Path path) throws IOException {
        return !DurableFiles.isPosix(path)
                && Files.getFileStore(path).supportsFileAttributeView("acl");
    }

    private static boolean hasOpenAcl(Path path) throws IOException {
        if (!hasAcls(path)) {
            return true;
        }
        var view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        return admitsOthers(view.getAcl(), view.getOwner());
    }

    /// Ignores the system and the administrators, which can read any file. An empty list is how a
    /// missing ACL is reported, and that admits everyone.
    static boolean admitsOthers(List<AclEntry> acl, UserPrincipal owner) {
        for (var entry : acl) {
            if (entry.type() == AclEntryType.ALLOW
                    && entry.permissions().contains(AclEntryPermission.READ_DATA)
                    && !entry.principal().equals(owner)
                    && !entry.principal()
                            .getName()
                            .matches("(.*\\\\)?(SYSTEM|Administrators|CREATOR OWNER)")) {
                return true;
            }
        }
        return acl.isEmpty();
    }

    /// A closed folder above the file protects it, as `/media/USER` does for a removable disk.
    private static boolean hasOpenMode(Path file) throws IOException {
        boolean open = grants(file, GROUP_READ, OTHERS_READ);
        for (var above = file.toRealPath().getParent();
                open && above != null;
                above = above.getParent()) {
            open = grants(above, GROUP_EXECUTE, OTHERS_EXECUTE);
        }
        return open;
    }

    private static boolean grants(Path path, PosixFilePermission group, PosixFilePermission others)
            throws IOException {
        var attributes = Files.readAttributes(path, PosixFileAttributes.class);
        return attributes.permissions().contains(others)
                || (attributes.permissions().contains(group)
                        && !attributes.group().getName().equals("root"));
    }
}
