package dev.pileus.client.login;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;

/// Creates a directory that only this user may open: by mode 0700, or on Windows by an access list
/// that new files inherit.
public final class OwnerOnlyDirectory {
    private OwnerOnlyDirectory() {}

    public static void createFor(Path file) throws IOException {
        DurableFiles.closeDirectory(file);
        var directory = DurableFiles.directory(file);
        var view = Files.getFileAttributeView(directory, AclFileAttributeView.class);
        if (view != null && !DurableFiles.isPosix(directory)) {
            view.setAcl(
                    List.of(
                            AclEntry.newBuilder()
                                    .setType(AclEntryType.ALLOW)
                                    .setPrincipal(user(directory))
                                    .setPermissions(AclEntryPermission.values())
                                    .setFlags(
                                            AclEntryFlag.FILE_INHERIT,
                                            AclEntryFlag.DIRECTORY_INHERIT)
                                    .build()));
        }
    }

    /// Prefers the account to the owner, which is the Administrators group in an elevated process.
    private static UserPrincipal user(Path directory) throws IOException {
        try {
            return directory
                    .getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(
                            System.getenv("USERDOMAIN") + "\\" + System.getProperty("user.name"));
        } catch (IOException unknown) {
            return Files.getOwner(directory);
        }
    }
}
