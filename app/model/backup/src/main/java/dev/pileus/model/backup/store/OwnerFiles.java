package dev.pileus.model.backup.store;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.files.PrivateFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// Creates files and folders for their owner alone. Never changes a mode afterwards, which many
/// shares and removable disks refuse.
public final class OwnerFiles {
    private OwnerFiles() {}

    /// Creates a folder, and any missing parents, durably. On Windows its files inherit its ACL.
    public static void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        createFolder(DurableFiles.directory(folder));
        Files.createDirectories(folder, mode(folder, "rwx------"));
        PrivateFiles.restrictAcl(folder);
        DurableFiles.syncName(folder);
    }

    /// Creates or empties a file. Closing the stream does not sync it.
    public static FileOutputStream open(Path file) throws IOException {
        createFolder(DurableFiles.directory(file));
        Files.deleteIfExists(file);
        return new FileOutputStream(Files.createFile(file, mode(file, "rw-------")).toFile());
    }

    /// Creates an empty file durably, unless it exists.
    public static void touch(Path file) throws IOException {
        try {
            DurableFiles.syncName(Files.createFile(file, mode(file, "rw-------")));
        } catch (FileAlreadyExistsException exists) {
            // Leaves it as it is, since it may be locked.
        }
    }

    /// Writes a text durably, but not atomically.
    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    static void write(Path file, byte[] content) throws IOException {
        try (var output = open(file)) {
            output.write(content);
        }
        sync(file);
    }

    public static void sync(Path file) throws IOException {
        DurableFiles.sync(file);
        DurableFiles.syncName(file);
    }

    private static FileAttribute<?>[] mode(Path path, String permissions) {
        return DurableFiles.isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
