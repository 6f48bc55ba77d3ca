package dev.pileus.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Sets POSIX permissions, written as in `rwxr-xr-x`, regardless of the umask.
public final class FileModes {
    private FileModes() {}

    public static Path set(Path path, String mode) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    /// Creates a directory and its parents if missing, and sets the mode of the directory only.
    public static void createDirectory(Path directory, String mode) throws IOException {
        Files.createDirectories(directory);
        set(directory, mode);
    }
}
