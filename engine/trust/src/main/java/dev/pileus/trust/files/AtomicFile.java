package dev.pileus.trust.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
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
        var directory = directory(file);
        Files.createDirectories(directory, attributes(directory, OWNER_DIRECTORY));
        writeBeside(file, text, OWNER_ONLY);
    }

    /// Writes a temporary file in the target's directory, which must exist, and renames it.
    ///
    /// @param permissions such as `rw-r--r--`
    public static void writeBeside(Path file, String text, String permissions) throws IOException {
        var target = file.toAbsolutePath();
        var directory = directory(file);
        var draft = Files.createTempFile(directory, ".", ".new", attributes(directory, OWNER_ONLY));
        try {
            fill(draft, text);
            if (hasPermissions(directory)) {
                Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        syncRename(directory);
    }

    /// Makes a rename survive a power loss, where a directory can be synced: not on Windows,
    /// without the right to list it, or on some shared folders.
    private static void syncRename(Path directory) throws IOException {
        if (!hasPermissions(directory) || !Files.isReadable(directory)) {
            return;
        }
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (IOException failed) {
            if (!Files.getFileStore(directory)
                    .type()
                    .matches("cifs|smb.*|.*fuse.*|vboxsf|9p|webdav")) {
                throw failed;
            }
        }
    }

    private static Path directory(Path file) throws IOException {
        var directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + " is a directory");
        }
        return directory;
    }

    /// Creates the parent directory of a file if necessary, and sets its mode to 0700.
    public static void closeDirectory(Path file) throws IOException {
        var directory = directory(file);
        Files.createDirectories(directory, attributes(directory, OWNER_DIRECTORY));
        if (hasPermissions(directory)) {
            Files.setPosixFilePermissions(
                    directory, PosixFilePermissions.fromString(OWNER_DIRECTORY));
        }
    }

    private static void fill(Path draft, String text) throws IOException {
        try (var channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    private static FileAttribute<?>[] attributes(Path directory, String permissions) {
        return hasPermissions(directory)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
