package dev.pileus.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Writes small files atomically and durably. They are never visible incomplete or with wider
/// permissions. Without POSIX permissions (Windows), the user's profile directory protects them.
public final class AtomicFile {
    private static final String OWNER_DIRECTORY = "rwx------";
    private static final String OWNER_ONLY = "rw-------";

    private AtomicFile() {}

    /// Writes a file with mode 0600. Creates missing directories with mode 0700; existing ones keep
    /// their permissions.
    public static void write(Path file, String text) throws IOException {
        createDirectory(file);
        writeBeside(file, text, OWNER_ONLY);
    }

    /// Writes a temporary file in the target's directory, which must exist, and renames it.
    ///
    /// @param permissions such as `rw-r--r--`
    public static void writeBeside(Path file, String text, String permissions) throws IOException {
        DurableFiles.write(file, text, permissions);
    }

    /// Creates the parent directory of a file if necessary, and sets its mode to 0700.
    public static void closeDirectory(Path file) throws IOException {
        var directory = createDirectory(file);
        if (DurableFiles.isPosix(directory)) {
            Files.setPosixFilePermissions(
                    directory, PosixFilePermissions.fromString(OWNER_DIRECTORY));
        }
    }

    private static Path createDirectory(Path file) throws IOException {
        var directory = DurableFiles.directory(file);
        var mode = PosixFilePermissions.fromString(OWNER_DIRECTORY);
        return DurableFiles.isPosix(directory)
                ? Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(mode))
                : Files.createDirectories(directory);
    }
}
