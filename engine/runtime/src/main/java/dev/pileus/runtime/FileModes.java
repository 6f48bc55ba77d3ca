package dev.pileus.runtime;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Sets POSIX permissions, written as in `rwxr-xr-x`, regardless of the umask. Windows has none;
/// there, the access list of the state directory protects the files.
public final class FileModes {
    private FileModes() {}

    public static Path set(Path path, String mode) throws IOException {
        return DurableFiles.isPosix(path)
                ? Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode))
                : path;
    }

    /// Creates a directory and its parents with mode 0700. Existing ones keep their modes.
    public static Path createPrivateDirectories(Path directory) throws IOException {
        var mode = PosixFilePermissions.fromString("rwx------");
        return DurableFiles.isPosix(directory)
                ? Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(mode))
                : Files.createDirectories(directory);
    }

    /// Creates a directory and its parents if missing, and sets the mode of the directory only.
    public static void createDirectory(Path directory, String mode) throws IOException {
        Files.createDirectories(directory);
        set(directory, mode);
    }
}
